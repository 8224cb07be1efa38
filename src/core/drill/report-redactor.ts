import { SourceRedactor } from '../redaction/source-redactor.ts';
import type { Assumption, AssumptionKind, Cause, DrillFinding, Report } from './report.ts';

const MAX_DETAIL_LENGTH = 240;

/**
 * Findings and assumptions whose `name` needs no redaction, because it never contains one of the user's values. The
 * next list does the same for `detail`.
 */
const SAFE_NAMES: readonly (Cause | AssumptionKind)[] = [
	'variable',
	'dotEnv',
	'unreadEnvFile',
	'readAsDefault',
	'noVisitors',
	'ignored',
	'noCapability',
	'proxyLags'
];
const SAFE_DETAILS: readonly (Cause | AssumptionKind)[] = [
	'unknownHint',
	'hintValue',
	'dotEnv',
	'readAsNumber',
	'readAsDate',
	'readAsOctal',
	'readAsSyntax',
	'variable',
	'missing',
	'volumeStays',
	'folderStays',
	'sameFiles',
	'noNode',
	'updateWaits'
];
/** Findings whose `detail` is a log line, which may need to be truncated. */
const LOGGED: readonly (Cause | AssumptionKind)[] = ['refused', 'unhealthy', 'exits', 'noCapability', 'proxyError'];

export class ReportRedactor extends SourceRedactor {
	/** A report grows while the drill runs, and a second pass would also redact the names of the sources. */
	private readonly redacted = new WeakSet<DrillFinding | Assumption>();

	/**
	 * Redacts a report's new findings and assumptions in place. Recordings are left alone, because replays need the real
	 * values.
	 */
	redactReport({ runs, fileFindings, assumptions }: Report): void {
		const found = [...runs.flatMap(({ findings }) => findings), ...fileFindings];
		for (const facts of [...found, ...found.flatMap(({ restsOn = [] }) => restsOn), ...assumptions]) {
			if (this.redacted.has(facts)) continue;
			this.redacted.add(facts);
			const what = 'cause' in facts ? facts.cause : facts.guess;
			if (!SAFE_NAMES.includes(what)) facts.name = this.redactName(facts.name);
			if (!SAFE_DETAILS.includes(what)) facts.detail = this.redact(facts.detail);
			// Truncate only after redacting, because a truncated value is harder to recognise.
			if (LOGGED.includes(what) && facts.detail.length > MAX_DETAIL_LENGTH)
				facts.detail = `${facts.detail.slice(0, MAX_DETAIL_LENGTH).trim()}…`;
		}
	}
}
