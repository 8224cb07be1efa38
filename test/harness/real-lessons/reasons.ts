import type { Difference } from '../../../src/cli/real/compare.ts';

interface Reason {
	title: string;
	why: string;
	fits(difference: Difference, lesson: string): boolean;
}

const REQUEST = /\b(?:curl|wget|ping)\b|\brequests\b/;
/** These lessons were played without our stand-in for IPVS. */
const WITHOUT_MESH = /^(?:access|deep-dive)-/;

/** Why lessons turn out differently in the lab. The first one that fits explains a difference. */
export const REASONS: readonly Reason[] = [
	{
		title: "Docker's API doesn't tell",
		why: 'Nothing outside a manager shows its term, so this goal stays open on real machines.',
		fits: ({ that }) => /\bswarm\.term\b/.test(that)
	},
	{
		title: "Docker's API doesn't show what's in a volume",
		why: "These goals look for the blog's posts in the database's volume, so they stay open on real machines.",
		fits: ({ that }) => /\bmachines\.\w+\.volumes\b/.test(that)
	},
	{
		title: "Our test doesn't see through SSH",
		why: 'The command works. But the test only knows the programs that its own shells start, and `ssh` starts this one on another machine.',
		fits: ({ step, that }, lesson) => lesson === 'ship-resources' && step === 'measure' && that.includes('docker stats')
	},
	{
		title: "The lab's machines have more memory",
		why: "The lesson's workers have 2 GB each. In the lab, each engine reports all 23 GB of the computer, so all four replicas fit.",
		fits: ({ step, that }, lesson) =>
			lesson === 'ship-resources' && step === 'reserve' && that.includes('insufficient resources')
	},
	{
		title: 'The lab has no NFS',
		why: "Its kernel can't share or mount folders over NFS, so this step hasn't been tried on real Docker.",
		fits: ({ step }, lesson) => lesson === 'ship-data' && step === 'nfs'
	},
	{
		title: 'Six machines share two processors',
		why: "WordPress can't keep up with the visitors there, so the script's requests time out after five seconds. It installs the blog anyway.",
		fits: ({ step, what }, lesson) => lesson === 'ship-data' && step === 'volume' && what.endsWith('./start.sh')
	},
	{
		title: "The lab doesn't have the image",
		why: "The lab isn't connected to the internet, and its registry only has a few small images.",
		fits: ({ step }, lesson) => lesson === 'access-mesh' && ['haproxy', 'away'].includes(step)
	},
	{
		title: "The lab's Docker is newer",
		why: 'For this comparison, the simulation ran Docker 19.03. Since 20.10, engines keep a copy of the lines, and `docker logs` works with every log driver.',
		fits: ({ step }, lesson) => lesson === 'deep-dive-logs' && step === 'driver'
	},
	{
		title: "The lab's machines have no syslog",
		why: 'Their engines can use the `syslog` driver, but nobody there takes the lines, so containers with this driver fail to start.',
		fits: ({ what, that }, lesson) => lesson === 'deep-dive-logs' && /\btalk\b|syslog/.test(`${what} ${that}`)
	},
	{
		title: "The lab's kernel has no IPVS",
		why: "Swarm uses IPVS to pass requests from published ports and virtual IPs on to tasks. Without it, these ports don't answer. On other machines, they do.",
		fits: ({ what, that }, lesson) => WITHOUT_MESH.test(lesson) && REQUEST.test(`${what} ${that}`)
	},
	{
		title: 'A few seconds make a difference',
		why: 'In the simulation, the command runs at the same moment as the fault before it, when there is no leader. On real machines it comes a little later, when there already is a new one.',
		fits: ({ step, what }, lesson) =>
			lesson === 'deep-dive-managers' && step === 'leader' && what.endsWith('docker node ls')
	},
	{
		title: 'It depends on the moment',
		why: "Docker only takes an address for its own if none of its networks uses the same range. Here, the `ingress` network does, but shortly after a start it may not be there yet. In the recordings that we've compared, the command failed, as it does in the simulation.",
		fits: ({ what }, lesson) => lesson === 'deep-dive-backup' && what.endsWith('--force-new-cluster')
	}
];

export const UNEXPLAINED: Reason = {
	title: 'Not explained yet',
	why: "We don't know yet why these come out differently. Reality is right, so the simulation may be wrong.",
	fits: () => true
};
