// Objects, stacks and images that got another name than the step needs.
import { readsOf } from '../../expressions/reads.ts';
import { nearestWord } from '../../lesson-error.ts';
import { checksOf } from '../../lesson-types.ts';
import { parseProgram, type ParsedProgram } from '../../script/parse-command.ts';
import type { Snapshot } from '../../snapshot/snapshot.ts';
import { cardsOf, isLiteral, repositoryOf } from '../cards.ts';
import type { NamedKind, Slip } from '../slip.ts';
import { cardsNamed, flagOf, ifTold, isInGoal, operandsOf, successesOf, type Work } from '../work.ts';
import { valuesIn } from './stack-files.ts';

const NAMES: Readonly<Record<NamedKind, (snapshot: Snapshot) => string[]>> = {
	service: ({ services }) => Object.keys(services).filter((name) => services[name]!.stack === ''),
	network: ({ networks }) => Object.keys(networks),
	secret: ({ secrets }) => secrets,
	config: ({ configs }) => configs
};

/** Returns the name of the object or the stack that a program creates. */
const nameIn = ({ name, options, operands }: ParsedProgram): string =>
	(name === 'docker service create' ? options['--name'] : operands)?.[0] ?? '';

const namesInLesson = ({ lesson }: Work, program: string): string[] =>
	lesson.steps.flatMap(cardsOf).flatMap((card) => (card.name === program ? nameIn(card) : []));

const literalsOf = ({ step }: Work): string[] => checksOf(step).flatMap((check) => readsOf(check).literals);

export function wrongName(work: Work): Slip | undefined {
	const { now, before, secrecy } = work;
	for (const of of ['service', 'network', 'secret', 'config'] as const) {
		const program = `docker ${of} create`;
		const made = successesOf(work, program).map(parseProgram).map(nameIn);
		for (const card of made.length > 0 ? cardsNamed(work, program) : []) {
			const wanted = nameIn(card);
			// It may have been created and removed again, as the step asks.
			if (!isLiteral(wanted) || card.isMeantToFail || [...NAMES[of](now), ...made].includes(wanted)) continue;
			if (!isInGoal(work, wanted) && (of === 'service' || secrecy !== 'shown')) continue;
			const known = [...NAMES[of](before), ...namesInLesson(work, program), ...literalsOf(work)];
			const isMeantAsIt = (name: string): boolean =>
				of === 'service'
					? repositoryOf(now.services[name]!.image) === repositoryOf(card.operands[0] ?? '') ||
						!!nearestWord(name, [wanted], 2)
					: made.includes(name);
			const name = NAMES[of](now).find((one) => !known.includes(one) && isMeantAsIt(one));
			if (name) return { kind: 'wrongName', of, name, wanted: ifTold(work, wanted), removes: true };
		}
	}
	return undefined;
}

export function wrongStack(work: Work): Slip | undefined {
	const name = successesOf(work, 'docker stack deploy').map(operandsOf).at(-1)?.[0];
	const stacksOf = ({ services }: Snapshot): string[] => Object.values(services).map(({ stack }) => stack);
	if (name === undefined || !stacksOf(work.now).includes(name)) return undefined;
	const known = [...namesInLesson(work, 'docker stack deploy'), ...stacksOf(work.before)];
	const isInGoals = (stack: string): boolean => literalsOf(work).some((one) => `${one}_`.startsWith(`${stack}_`));
	const wanted = [...(work.step.uses?.stacks ?? []), ...known].find((stack) => stack !== '' && isInGoals(stack));
	if (wanted === undefined || known.includes(name) || isInGoals(name)) return undefined;
	return { kind: 'wrongStack', name, wanted: ifTold(work, wanted), removes: true };
}

const withTag = (image: string): string => (repositoryOf(image) === image ? `${image}:latest` : image);

/** Returns the names that a program gives to an image or pushes, or undefined if it does something else. */
function imagesOf(
	action: 'name' | 'push',
	{ name, args }: Pick<ParsedProgram, 'name' | 'args'>
): readonly string[] | undefined {
	if (action === 'push') return name === 'docker push' ? parseProgram({ name, args }).operands : undefined;
	if (name === 'docker tag') return args.slice(1, 2);
	const isBuild = name === 'docker build' || (name === 'docker buildx' && args[0] === 'build');
	return isBuild ? (parseProgram({ name: 'docker build', args }).options['--tag'] ?? []) : undefined;
}

/** Compares the name in the learner's latest build, tag or push with those that the step still needs. */
function misnamed(work: Work, kind: 'name' | 'push'): Slip | undefined {
	const { secrecy, runs, now, cards } = work;
	// A push fails if its image is misnamed.
	const run = runs.findLast((one) => (one.code === 0 || kind === 'push') && imagesOf(kind, one));
	// Compose takes the names from its file, and these options push without `docker push`.
	const verbs = kind === 'push' ? ['push', '--push'] : ['build', '--build'];
	if (
		!run ||
		runs.some((one) => one.name === 'docker compose' && one.code === 0 && one.args.some((word) => verbs.includes(word)))
	)
		return undefined;
	if (kind === 'push' && runs.some((one) => [...flagOf(one, '--all-tags'), ...flagOf(one, '--push')].length > 0))
		return undefined;
	const given = imagesOf(kind, run)!;
	const [name = ''] = given;
	const slip = {
		kind: 'wrongTag',
		action: kind === 'push' ? kind : run.name === 'docker tag' ? 'tag' : 'build',
		name
	} as const;
	const done = runs.flatMap((one) => (one.code === 0 && imagesOf(kind, one)) || []).map(withTag);
	const inFiles = Object.values(now.files).flatMap(({ text }) =>
		valuesIn(text).flatMap(([key, image]) => (key === 'image' ? image : []))
	);
	const inCards = cards.flatMap((card) => imagesOf(kind, card) ?? []);
	if ([...inFiles, ...inCards].some((image) => given.map(withTag).includes(withTag(image)))) return undefined;
	const isOpen = (image: string): boolean => isLiteral(image) && !done.includes(withTag(image));
	// The learner's own stack file says which tag is needed, so that's no secret.
	const needed = inFiles.find((image) => isOpen(image) && image.startsWith(`${name}:`));
	if (needed) return { ...slip, isTagMissing: true, wanted: needed };
	const isNamed = (image: string): boolean =>
		readsOf(work.check).literals.some((one) => one.includes(image.replace(/^.*\//, '')));
	const missing = inCards.find((image) => isOpen(image) && (secrecy === 'shown' || isNamed(image)));
	if (missing === undefined || !inCards.every(isLiteral)) return undefined;
	return { ...slip, isTagMissing: missing.startsWith(`${name}:`), wanted: ifTold(work, missing) };
}

export const wrongTag = (work: Work): Slip | undefined => misnamed(work, 'name');
export const wrongPush = (work: Work): Slip | undefined => misnamed(work, 'push');
