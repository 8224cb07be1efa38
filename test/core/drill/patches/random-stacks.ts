import * as fc from 'fast-check';
import type { Edit } from '../../../../src/core/drill/patches/edits.ts';

/** Scalars that some YAML library reads or prints differently from Docker. */
const SCALARS = [
	'03:30',
	'123456789012345678',
	'0440',
	'0o17',
	'0x1F',
	'1_000',
	'1.10',
	'1e3',
	'yes',
	'off',
	"'it''s'",
	'"a\\tb"',
	'"${TAG:-1}"',
	'$$HOME',
	'商店'
];

const EDITS: Edit[] = [
	{ keys: 'deploy.update_config.order', set: 'start-first', since: 4 },
	{ keys: 'deploy.update_config.failure_action', set: 'rollback' },
	{ keys: 'deploy.replicas', set: 2 },
	{ keys: 'deploy.labels', add: ['a.b=true'] },
	{ keys: 'cap_add', add: ['CHOWN'] },
	{ keys: 'healthcheck', set: { test: 'curl http://127.0.0.1:80/', interval: '5s' }, since: 4 }
];

/** Nests a YAML value under a key: inline for `[…]` and `{…}`, and indented otherwise. */
const under = (key: string, value: string): string =>
	/^[[{]/.test(value) ? `${key} ${value}` : `${key}\n${value.replace(/^(?=.)/gm, '\t')}`;

const DEPLOYS: ((a: string, b: string) => string)[] = [
	(a, b) => `labels:\n\tone: ${a} # note\n\n\ttwo: &two ${b}\nupdate_config:\n\tdelay: 1s`,
	(a, b) => `replicas: 1\nlabels: { one: ${a},\n\t\ttwo: ${b}, }`,
	(a, b) => `{labels: {one: ${a}, two: ${b}}, update_config: {order: "stop-first"}}`,
	(a, b) => `labels:\n- one=${a}\n# note\n- two=${b}`,
	(a, b) => `labels:\n\tone: ${a}\n\ttwo: |\n\t\t${b}\n\t\t  more`,
	(a, b) => `<<: {replicas: 1, labels: {one: ${a}, two: ${b}}}`
];

const IMAGE = 'image: nginx # pinned';
const services = (web: string, other = IMAGE, anchor = ''): string =>
	under(
		'services:',
		anchor
			? `${under(`web: ${anchor}`, web)}\n${under('other:', other)}`
			: `${under('other:', other)}\n${under('web:', web)}`
	);
const base = (deploy: string, key = 'deploy:'): string =>
	under('x-base: &base', `${IMAGE}\ncap_add: [KILL]\n${under(key, deploy)}`);

/** Stack file templates that give the service `web` its `deploy` section in different ways, such as through a YAML merge. */
const LAYOUTS: ((deploy: string) => string[])[] = [
	(deploy) => [services(`${IMAGE}\n${under('deploy:', deploy)}`)],
	(deploy) => [`${base(deploy)}\n${services('<<: *base', '<<: *base')}`],
	(deploy) => [`${base(deploy)}\n${services('{<<: *base, user: me}')}`],
	(deploy) => [`${base(deploy, 'deploy: &d')}\n${services('<<: *base', `${IMAGE}\ndeploy: *d`)}`],
	(deploy) => [`${base(deploy)}\nx-more: &more {<<: *base}\n${services('<<: [*more, {deploy: {replicas: 5}}]')}`],
	(deploy) => [`${base(deploy)}\nservices:\n\tweb: *base`],
	(deploy) => [`${under('x-d: &d', deploy)}\nx-c: &c\n- KILL\n${services(`${IMAGE}\ncap_add: *c # few\ndeploy: *d`)}`],
	(deploy) => [services(`${IMAGE}\n${under('deploy:', deploy)}`, '<<: *web', '&web')],
	(deploy) => [services(IMAGE), `${base(deploy)}\n${services('<<: *base')}`]
];

/** Generates random stack files with edits for the service `web`, which has the labels `one` and `two`. */
export const randomStack: fc.Arbitrary<{ texts: string[]; edits: Edit[] }> = fc
	.record({
		scalars: fc.tuple(fc.constantFrom(...SCALARS), fc.constantFrom(...SCALARS)),
		deploy: fc.constantFrom(...DEPLOYS),
		layout: fc.constantFrom(...LAYOUTS, undefined),
		indent: fc.constantFrom('  ', '    '),
		newline: fc.constantFrom('\n', '\r\n'),
		end: fc.constantFrom('', '\n', '\n\n# end\n'),
		edits: fc.shuffledSubarray(EDITS, { minLength: 1, maxLength: 3 })
	})
	.map(({ scalars, deploy, layout, indent, newline, end, edits }) => {
		const json =
			'{\n\t"services": {\n\t\t"web": {\n\t\t\t"image": "nginx",\n\t\t\t"deploy": {"labels": {"one": 1.10, "two": 123456789012345678}}\n\t\t}\n\t}\n}';
		const texts = layout ? layout(deploy(...scalars)).map((text) => text + end) : [json];
		return {
			texts: texts.map((text) => text.replaceAll('\t', indent).replaceAll('\n', newline)),
			edits
		};
	});
