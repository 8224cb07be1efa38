import { SETTINGS } from '../../view/diagnosis/settings.ts';
import { unknownKey } from '../lesson-error.ts';
import { isMap } from '../yaml/read-yaml.ts';
import type { YamlBlock } from '../yaml/yaml-block.ts';
import type { Clue } from './incident.ts';

const KINDS = ['service', 'node', 'network'] as const;
const KEYS = [...KINDS, 'settings', 'file', 'run', 'on', 'match', 'as'];
const KNOWN_SETTINGS = {
	service: [...Object.keys(SETTINGS), 'image', 'aliases', 'environment.NAME', 'labels.NAME'],
	node: ['role', 'availability', 'labels.NAME'],
	network: ['subnet', 'mtu']
};

/** Reads the `clues` of a `cause` fence. */
export function readClues(yaml: YamlBlock): Clue[] {
	if (yaml.get('clues') !== undefined && !yaml.list('clues')) yaml.fail('clues', '`clues` must be a list.');
	return (yaml.list('clues') ?? []).map((given, i): Clue => {
		const fail = (problem: string): never => yaml.failItem('clues', i, problem);
		if (!isMap(given)) return fail('write a clue like this: `{ service: web, settings: [constraints] }`.');
		for (const key of Object.keys(given)) if (!KEYS.includes(key)) fail(unknownKey(key, KEYS));
		const [kind, second] = KINDS.filter((key) => key in given);
		if (!kind || second) return fail('a clue needs one of `service`, `node` and `network`.');
		if (['settings', 'file', 'run'].filter((key) => key in given).length !== 1)
			fail('a clue needs one of `settings`, `file` and `run`.');
		const { [kind]: name, settings = [], match = [], ...texts } = given;
		const listed = (value: unknown): string[] => [value].flat().map(String);
		for (const [key, value] of Object.entries(texts)) if (typeof value !== 'string') fail(`\`${key}\` must be text.`);
		for (const key of listed(settings))
			if (!KNOWN_SETTINGS[kind].includes(key.replace(/\..+/, '.NAME'))) fail(unknownKey(key, KNOWN_SETTINGS[kind]));
		return { ...texts, kind, name: String(name), settings: listed(settings), match: listed(match) };
	});
}
