/** Differences in systemd's output and logging between operating systems. */
export interface SystemdStyle {
	/** Path of rsyslog's main log file, or undefined if rsyslog isn't installed. */
	readonly syslogFile: string | undefined;
	/** True if messages include the unit's name before its description (systemd 247 and later). */
	readonly namesUnit: boolean;
	/** True if `systemctl status` uses a wider label column, and lists triggers (systemd 245 and later). */
	readonly isWide: boolean;
	/**
	 * True if failed units are marked with × and inactive units with ○ (systemd 246 and later). Older versions always use
	 * ●.
	 */
	readonly hasStateSymbols: boolean;
	/** The journalctl command that systemd suggests after a job fails. */
	readonly hint: string;
	readonly preset: string;
}

const OLD: SystemdStyle = {
	syslogFile: '/var/log/syslog',
	namesUnit: false,
	isWide: false,
	hasStateSymbols: false,
	hint: 'journalctl -xe',
	preset: '; vendor preset: enabled'
};

/**
 * Output styles, matched by operating system name. Debian 12 doesn't install rsyslog by default. Sources:
 * docker-library/docker issue 493 (Debian 12), moby issues 34104 and 25471 (Ubuntu 16.04), and user reports (Ubuntu
 * 20.04).
 */
const STYLES: readonly (readonly [RegExp, SystemdStyle])[] = [
	[
		/^Debian GNU\/Linux 12/,
		{
			syslogFile: undefined,
			namesUnit: true,
			isWide: true,
			hasStateSymbols: true,
			hint: 'journalctl -xeu docker.service',
			preset: '; preset: enabled'
		}
	],
	[/^Ubuntu 20\.04/, { ...OLD, isWide: true }],
	[/^(CentOS|SUSE)/, { ...OLD, syslogFile: '/var/log/messages', preset: '; vendor preset: disabled' }],
	[/^Raspbian.* 8/, { ...OLD, preset: '' }]
];

export function systemdStyle(operatingSystem: string): SystemdStyle {
	return STYLES.find(([pattern]) => pattern.test(operatingSystem))?.[1] ?? OLD;
}
