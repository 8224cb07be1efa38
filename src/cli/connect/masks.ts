import type { ClusterSummary } from '../../core/trace-events.ts';

const HIDDEN = '•••';
/** What the page gets in place of each secret that a lesson's command needs. It can type them without knowing them. */
const MASKS = {
	workerToken: `SWMTKN-1-${HIDDEN}-worker`,
	managerToken: `SWMTKN-1-${HIDDEN}-manager`,
	unlockKey: `SWMKEY-1-${HIDDEN}`
} as const satisfies Partial<Record<keyof ClusterSummary, string>>;
const SECRETS = Object.keys(MASKS) as (keyof typeof MASKS)[];

/** Join tokens and unlock keys of any swarm. */
const TOKENS = /(SWM(?:TKN|KEY)-1-)[\w+/=-]{20,}/g;
const DOCKER = String.raw`(?:sudo\s+)?docker\s+(?:secret\s+create|login)\b`;
/** Parts of a command line that can say a secret. Only `$1` is shown. */
const TELLING = [
	// printf 's3cret' | docker secret create password -
	new RegExp(String.raw`^()[^]*(?=\|\s*${DOCKER})`),
	// docker secret create password - <<< s3cret
	new RegExp(String.raw`(${DOCKER}[^\n]*?<<)[^]*`),
	/(docker\s+login\b[^\n]*?\s(?:-p|--password)[ =]?)(?!-stdin)(?:"[^"]*"|'[^']*'|\S+)/g,
	/(\b\w*(?:PASSWORD|PASSWD|SECRET|TOKEN|API_?KEY|PRIVATE_?KEY)\w*=)(?:"[^"]*"|'[^']*'|[^\s"']+)/gi
];

/** @param text what the page is told */
export function masked(text: string, swarm: ClusterSummary | undefined): string {
	let shown = text;
	for (const name of SECRETS) if (swarm?.[name]) shown = shown.replaceAll(swarm[name], MASKS[name]);
	return shown.replace(TOKENS, `$1${HIDDEN}`);
}

/** A command line as the page may repeat it. */
export function maskedLine(line: string): string {
	return TELLING.reduce((shown, pattern) => shown.replace(pattern, `$1${HIDDEN} `), line).trimEnd();
}

/** What the page has typed, with the secrets in their places. */
export function unmasked(text: string, swarm: ClusterSummary | undefined): string {
	if (!text.includes(HIDDEN)) return text;
	return SECRETS.reduce((typed, name) => (swarm?.[name] ? typed.replaceAll(MASKS[name], swarm[name]) : typed), text);
}
