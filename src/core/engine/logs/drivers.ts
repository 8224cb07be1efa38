/** A built-in log driver. */
interface LogDriver {
	/** The driver-specific `--log-opt` keys. */
	readonly options: readonly string[];
	/** True if `docker logs` can read directly from this driver. */
	readonly isReadable?: true;
	/** A required option, and the error message if it's missing. */
	readonly needs?: { option: string; message: string };
	/** Overrides the default error message for an unknown option. */
	readonly unknown?: (option: string) => string;
	/** Validates option values when a container is created. Returns an error message if they're invalid. */
	readonly validate?: (options: Readonly<Record<string, string>>) => string | undefined;
	/** Returns an error message if the driver can't start, for example because its server is unreachable. */
	readonly startError?: (options: Readonly<Record<string, string>>) => string | undefined;
}

const EXTRA = ['labels', 'labels-regex', 'env', 'env-regex'];
const FACILITIES =
	'kern user mail daemon auth syslog lpr news uucp cron authpriv ftp local0 local1 local2 local3 local4 local5 local6 local7';
const SYSLOG_FORMATS = ['', 'rfc3164', 'rfc5424', 'rfc5424micro'];

/** The built-in log drivers, with the options and messages of Docker 20.10. */
export const LOG_DRIVERS: ReadonlyMap<string, LogDriver> = new Map<string, LogDriver>([
	[
		'json-file',
		{
			options: ['max-file', 'max-size', 'compress', 'tag', ...EXTRA],
			isReadable: true,
			startError: validateFileOptions
		}
	],
	[
		'local',
		{
			options: ['max-file', 'max-size', 'compress'],
			isReadable: true,
			unknown: (option) => `unknown log opt '${option}' for log driver local`,
			startError: validateFileOptions
		}
	],
	['journald', { options: ['tag', ...EXTRA], isReadable: true }],
	[
		'syslog',
		{
			options: [
				...['syslog-address', 'syslog-facility', 'syslog-format', 'tag'],
				...['syslog-tls-ca-cert', 'syslog-tls-cert', 'syslog-tls-key', 'syslog-tls-skip-verify'],
				...EXTRA
			],
			validate: validateSyslogOptions
		}
	],
	[
		'gelf',
		{
			options: [
				...['gelf-address', 'gelf-compression-type', 'gelf-compression-level'],
				...['gelf-tcp-max-reconnect', 'gelf-tcp-reconnect-delay', 'tag', ...EXTRA]
			],
			needs: { option: 'gelf-address', message: 'gelf-address is a required parameter' },
			validate: ({ 'gelf-address': address = '' }) =>
				address.includes('://') ? undefined : `gelf-address should be in form proto://address, got ${address}`
		}
	],
	[
		'fluentd',
		{
			options: [
				...['fluentd-address', 'fluentd-async', 'fluentd-async-connect', 'fluentd-buffer-limit'],
				...['fluentd-retry-wait', 'fluentd-max-retries', 'fluentd-sub-second-precision', 'fluentd-request-ack'],
				...['tag', ...EXTRA]
			],
			startError: ({ 'fluentd-address': address = '127.0.0.1:24224' }) =>
				`dial tcp ${address.replace(/^tcp:\/\//, '')}: connect: connection refused`
		}
	],
	[
		'splunk',
		{
			options: [
				...['splunk-token', 'splunk-url', 'splunk-source', 'splunk-sourcetype', 'splunk-index', 'splunk-capath'],
				...['splunk-caname', 'splunk-insecureskipverify', 'splunk-format', 'splunk-verify-connection'],
				...['splunk-gzip', 'splunk-gzip-level', 'splunk-index-acknowledgment', 'tag', ...EXTRA]
			],
			startError: (options) =>
				options['splunk-url'] === undefined
					? 'splunk: splunk-url is expected'
					: options['splunk-token'] === undefined
						? 'splunk: splunk-token is expected'
						: undefined
		}
	],
	[
		'awslogs',
		{
			options: [
				...['awslogs-region', 'awslogs-endpoint', 'awslogs-group', 'awslogs-create-group', 'awslogs-stream'],
				...['awslogs-datetime-format', 'awslogs-multiline-pattern', 'awslogs-credentials-endpoint', 'tag']
			],
			needs: { option: 'awslogs-group', message: "must specify a value for log opt 'awslogs-group'" }
		}
	],
	[
		'gcplogs',
		{
			options: ['gcp-project', 'gcp-log-cmd', 'gcp-meta-zone', 'gcp-meta-name', 'gcp-meta-id', ...EXTRA],
			unknown: (option) => `"${option}" is not a valid option for the gcplogs driver`,
			startError: ({ 'gcp-project': project }) =>
				project === undefined
					? "No project was specified and couldn't read project from the metadata server. Please specify a project"
					: undefined
		}
	],
	[
		'logentries',
		{
			options: ['logentries-token', 'line-only', 'tag', ...EXTRA],
			needs: { option: 'logentries-token', message: 'Missing logentries token' }
		}
	]
]);

function validateSyslogOptions(options: Readonly<Record<string, string>>): string | undefined {
	const { 'syslog-address': address, 'syslog-facility': facility = '', 'syslog-format': format = '' } = options;
	if (address !== undefined && address !== '' && !/^\w+:\/\//.test(address))
		return `syslog-address should be in form proto://address, got ${address}`;
	if (facility !== '' && !FACILITIES.split(' ').includes(facility) && !/^\d+$/.test(facility))
		return 'invalid syslog facility';
	return SYSLOG_FORMATS.includes(format) ? undefined : 'Invalid syslog format';
}

/** Validates the rotation options of the json-file and local drivers. */
function validateFileOptions({
	'max-size': size,
	'max-file': count,
	compress
}: Readonly<Record<string, string>>): string | undefined {
	if (size !== undefined && parseHumanSize(size) === undefined) return `invalid size: '${size}'`;
	if (count !== undefined) {
		if (!/^[+-]?\d+$/.test(count)) return `strconv.Atoi: parsing ${JSON.stringify(count)}: invalid syntax`;
		if (Number(count) < 1) return 'max-file cannot be less than 1';
	}
	if (compress === 'true' && (size === undefined || Number(count ?? 1) < 2))
		return 'compress cannot be true when max-file is less than 2 or max-size is not set';
	return undefined;
}

/**
 * Parses a size such as '10m' to bytes, where 1k is 1000. Returns undefined if it's invalid. Source: docker/go-units,
 * FromHumanSize.
 */
export function parseHumanSize(text: string): number | undefined {
	const match = /^(\d+(?:\.\d+)?) ?([kmgtp])?i?b?$/i.exec(text);
	if (!match) return undefined;
	return Math.trunc(Number(match[1]) * 1000 ** ' kmgtp'.indexOf((match[2] ?? ' ').toLowerCase()));
}
