import type { ErrorRewrite } from '../era/rows.ts';

/**
 * Rules that rewrite Docker 28.2's error messages for other versions. Recorded from clients 29.5.2, 20.10.24, 19.03.13
 * and 1.12.3 (test/real/conformance/scripts).
 */
export const MESSAGES: readonly ErrorRewrite[] = [
	{
		since: '29',
		today:
			/(?<!from daemon: )(?<=^|: )(?:Specify a Compose file|Unknown mode|Compose file contains|Invalid (?:option|--security-opt)|Error (?:reading content|parsing reference)|Error saving credentials|When using secret driver|No CA information|Cannot supply extra|Cannot perform an interactive)/,
		then: (found) => found[0]!.toLowerCase() + found.slice(1)
	},
	{ since: '29', today: /^Error: This node/, then: 'error: this node' },
	{ since: '29', today: /^Error: (?=swarm is not locked|cannot perform)/, then: 'error: ' },
	{ since: '29', today: /from a non TTY device/, then: 'from a non-TTY device' },
	{ since: '29', today: /^Error: No such object/, then: 'error: no such object' },
	{ since: '29', today: /^Error: (?=no such (?:service|network)|failed to start containers)/, then: '' },
	{ since: '29', today: /^Error: No public port/, then: 'no public port' },
	{ since: '29', today: /^Error: Non-null Username Required/, then: 'error: username is required' },
	{ since: '29', today: /^Error: Password Required/, then: 'error: password is required' },
	{ since: '29', today: /^You cannot attach/, then: 'cannot attach' },
	{
		since: '29',
		today: /^the input device is not a TTY/,
		then: 'cannot attach stdin to a TTY-enabled container because stdin is not a terminal'
	},
	{ since: '29', today: /\bunexpected key (?='[^']*' in ')/, then: 'unknown option ' },
	{ since: '29', today: /\*formatter\.stackContext/, then: '*stack.stackContext' },
	{ since: '29', today: /^Error: invalid port \((.*)\): .*: /, then: "invalid port '$1': " },
	{ since: '29', today: /(?<=--expose: ).*, error: invalid range specified for port/, then: 'invalid port range' },
	{
		since: '29',
		today: /(?<=--expose: )(.*), error: strconv.*/,
		then: (found, range) => {
			const [, port = '', why = ''] = /parsing "(.*)": (.*)/.exec(found) ?? [];
			return `invalid ${range.split('-')[0] === port ? 'start' : 'end'} port '${port}': ${why}`;
		}
	},
	{ since: '29', today: /\bSRun '/, then: "Run '" },
	{ until: '20.10', today: /: invalid (containerPort|hostPort): /, then: ': Invalid $1: ' },
	{
		until: '20.10',
		today: /: invalid publish mode value \((.*)\): must be .*$/m,
		then: ': invalid publish mode value $1'
	},
	{ until: '20.10', today: /: invalid field key: /, then: ': invalid field key ' },
	{ until: '20.10', today: /: missing mandatory field '(\w+)'/, then: ': missing mandatory field "$1"' },
	{
		until: '20.10',
		today: /^Error: No public port '(\w+)' published for /,
		then: "Error: No public port '$1/tcp' published for "
	},
	{ until: '20.10', today: /^unknown type: ("\w*"): must be one of .*$/, then: '$1 is not a valid value for --type' },
	{
		until: '20.10',
		today: /\bconflicting options: cannot specify both --restart and --rm/,
		then: 'Conflicting options: --restart and --rm'
	},
	{
		until: '20.10',
		today: /^conflicting options: cannot specify both --attach and --detach/,
		then: 'Conflicting options: -a and -d'
	},
	{
		until: '20.10',
		today: /^conflicting options: cannot specify both --password and --password-stdin/,
		then: '--password and --password-stdin are mutually exclusive'
	},
	{
		until: '20.10',
		today: /^the --password-stdin option requires --username to be set/,
		then: 'Must provide --username with --password-stdin'
	},
	{ until: '20.10', today: /repository name \(.*\) must be lowercase/, then: 'repository name must be lowercase' },
	{ until: '20.10', today: /^invalid scale specifier /, then: 'Invalid scale specifier ' },
	{ until: '20.10', today: /^Specify a Compose file /, then: 'Please specify a Compose file ' },
	{
		until: '19.03',
		today: /\bcan only be used with replicated or replicated-job mode/,
		then: 'can only be used with replicated mode'
	},
	{
		until: '19.03',
		today: /^Please specify a Compose file \(with --compose-file\)/,
		then: 'Please specify either a bundle file (with --bundle-file) or a Compose file (with --compose-file).'
	},
	// Older schema validators start this message with the property name instead of its parent's path.
	{
		until: '19.03',
		today: /^\S+ Additional property (\S+) is not allowed/,
		then: '$1 Additional property $1 is not allowed'
	},
	{ until: '1.12.3', today: /^Unknown mode: (.*), only replicated and global supported/, then: 'Unknown mode: $1' }
];
