import type { KeyPath } from '../../docker/compose/key-path.ts';
import { madeUpIn, withAssumptions } from '../assumptions.ts';
import { finding, type DrillFinding } from '../report.ts';
import { entriesOf, type StackFile } from '../stack/stack-file.ts';

/** Matches `docker stack deploy`'s error, which names what the swarm has refused. */
const REFUSED = /^failed to (?:create|update) (service|network|secret|config) (\S+): (.*)/ms;

/**
 * Returns the finding for a stack that the swarm has refused. It only rests on the made-up variables in the part that
 * was refused, because no value of the others would help.
 */
export function refusalOf(stderr: string, file: StackFile, stack: string): DrillFinding {
	const detail = stderr.trim().split('\n').at(-1)!.trim();
	const place = placeOf(stderr, file, stack);
	const [section, name = '', key] = place;
	const service = section === 'services' ? name : '';
	const isClash = key === 'ports' && detail.includes('already in use');
	// A port that's in use may be one that the drill has made up for another service. Such a value is in the message.
	const suspects = isClash
		? madeUpIn(
				entriesOf(file.filled['services']).map(([other]) => file.writtenAt(['services', other, 'ports'])),
				file.assumptions
			).filter((one) => detail.includes(`port '${one.detail}'`))
		: madeUpIn(service !== '' && key === undefined ? settingsAt(place, file) : file.writtenAt(place), file.assumptions);
	return withAssumptions(finding('refused', 'error', file.lineAt(place), { service, detail }), suspects);
}

/** Returns the part of the file that an error is about, or [] if the error names none. */
function placeOf(stderr: string, { filled }: StackFile, stack: string): KeyPath {
	const [, kind, name, reason = ''] = REFUSED.exec(stderr) ?? [];
	if (kind === undefined) return [];
	const section = `${kind}s`;
	const [key] = entriesOf(filled[section]).find(([one, keys]) => (keys['name'] ?? `${stack}_${one}`) === name) ?? [];
	if (key === undefined) return [section];
	if (kind !== 'service') return [section, key];
	if (/\bport\b/.test(reason)) return [section, key, 'ports'];
	return /constraint|key '|value '/.test(reason) ? [section, key, 'deploy', 'placement'] : [section, key];
}

/** Returns the values of a service that the swarm checks. It takes any environment, command and labels. */
const settingsAt = (service: KeyPath, file: StackFile): ReturnType<StackFile['writtenAt']> =>
	['ports', 'deploy', 'networks', 'volumes', 'image'].flatMap((key) => file.writtenAt([...service, key]));
