import { familiarReference, type ImageReference } from '../../engine/images/reference.ts';
import { type ImageSource, PATH } from '../../engine/images/source.ts';
import type { ContainerProgram } from '../../engine/runtime/program.ts';
import { DEBIAN, layers, PLATFORMS } from '../common/layers.ts';
import { serveStandIn } from '../../engine/runtime/serve-stand-in.ts';
import type { ImageRelease } from './image-from-facts.ts';

const PROGRAM = 'stand-in';
/** Matches images that contain a single command-line tool instead of a server. */
const TOOLS =
	/(?:^|\/)(ansible|aws-cli|azure-cli|curl|doctl|ffmpeg|gcloud|git|hadolint|helm|httpie|jq|k6|kubectl|mc|pandoc|packer|rclone|restic|rsync|shellcheck|skopeo|terraform|trivy|wget|yq)$/;
/** Matches arguments that only ask for the version or help. */
const INFO_ARGS = /^([\w./]+ )?(-v|-V|-h|--?version|--?help|version|help)$/;

const UNKNOWN_TOOL: ContainerProgram = {
	name: 'tool',
	handles: [],
	*main({ stderr, argv }) {
		yield* stderr.write(`swarmlab does not simulate ${argv[0]}\n`);
		return 1;
	}
};

/** Creates a stand-in for an unknown image. Its container keeps running and listens on the published ports. */
export function standIn(reference: ImageReference, release: ImageRelease): ImageSource {
	const image = familiarReference({ ...reference, digest: '' });
	const program: ContainerProgram = {
		name: PROGRAM,
		handles: ['SIGTERM', 'SIGINT', 'SIGQUIT'],
		*main(sys) {
			const [first = '', ...rest] = sys.argv[0] === PROGRAM ? sys.argv.slice(1) : [];
			// Run standard commands such as `sh` and `sleep` normally, because almost every image has them.
			if (first !== '' && sys.machine.program(first.slice(first.lastIndexOf('/') + 1)))
				return yield* sys.exec([first, ...rest]);
			const tool = TOOLS.exec(reference.path)?.[1];
			// Run the tool if it's simulated, as in `docker run curlimages/curl http://web`.
			if (tool !== undefined && sys.machine.program(tool)) return yield* sys.exec([tool, ...sys.argv.slice(1)]);
			const args = (sys.argv[0] === PROGRAM ? sys.argv.slice(1) : sys.argv).join(' ');
			if (tool !== undefined || INFO_ARGS.test(args)) {
				const isWhole = /^[^-]\S* -/.test(args) && tool === undefined;
				yield* sys.stderr.write(`swarmlab does not simulate ${isWhole ? '' : `${tool ?? image} `}${args}\n`);
				return 1;
			}
			return yield* serveStandIn(sys, image, sys.published);
		}
	};
	const { domain, path } = reference;
	const isHub = domain === 'docker.io';
	return {
		...(isHub ? {} : { registry: domain }),
		name: isHub ? path.replace(/^library\//, '') : path,
		...release,
		platforms: PLATFORMS,
		layers: layers([...DEBIAN], [20, 60, `COPY ${image} / # buildkit`]),
		config: { entrypoint: [PROGRAM], env: [PATH] },
		programs: { [PROGRAM]: program },
		anyProgram: program,
		anyTool: UNKNOWN_TOOL,
		userland: 'debian',
		also: ['curl', 'ip', 'nc', 'nslookup', 'ping', 'ps', 'telnet', 'wget']
	};
}
