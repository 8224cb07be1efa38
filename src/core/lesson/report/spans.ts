// Divides the deeds of a goal's test into spans, each of which tries one thing.
import type { Deed, TimedDeed } from './test-report.ts';
import type { TestTrial } from './trial.ts';

export interface Span {
	/** What's being tried. Without a change, it's the most telling look. */
	deeds: TimedDeed[];
	from: number;
	to: number;
	/** The deed that ended the span's fault, or took its change back. */
	undoing?: TimedDeed;
	/** The virtual time at which a service was changed while the span's fault lasted. */
	changedAt?: number;
}

type Kind = Deed['kind'];

/** The deeds that change nothing, the most telling first. */
export const LOOKS: readonly Kind[] = ['request', 'visit', 'command', 'wait'];
const UNDOES: Partial<Record<Kind, readonly Kind[]>> = {
	powerOn: ['powerOff'],
	repair: ['powerOff', 'split', 'stopDocker', 'fault'],
	activate: ['drain'],
	remove: ['create']
};
const OUTAGES: readonly Kind[] = ['powerOff', 'split'];
const SERVICE_CHANGES: readonly Kind[] = ['update', 'scale', 'create'];
/** The deeds that only prepare the next one. */
const PREPARATIONS: readonly Kind[] = ['removeStack', 'remove', 'activate'];

export const isChange = ({ kind }: Deed): boolean => !LOOKS.includes(kind);

/** A change that's over sooner than this, in virtual ms, and has no consequences, leaves nothing to see. */
const GLIMPSE_MS = 1500;

/** Returns true if a trial changed the cluster visibly, or if the cluster went wrong by itself. */
export function isWorthWatching({ deeds, verdict, moments, from, to }: TestTrial): boolean {
	if (deeds.some(isChange)) return moments.length > 0 || to - from >= GLIMPSE_MS;
	return verdict === 'failed' && deeds[0]!.kind === 'wait' && moments.length > 0;
}

/** The first span has the looks before the first change, and is left out if there are none and something follows. */
export function spansOf(deeds: readonly TimedDeed[], from: number, to: number): Span[] {
	const firstChange = deeds.findIndex(isChange);
	const looks = firstChange < 0 ? deeds : deeds.slice(0, firstChange);
	const [look] = LOOKS.flatMap((kind) => looks.find((deed) => deed.kind === kind) ?? []);
	const spans: Span[] = [];
	if (look ?? firstChange < 0) spans.push({ deeds: [look ?? { kind: 'wait', names: [], from, to }], from, to });
	for (const deed of deeds.filter(isChange)) {
		const span = spans.at(-1);
		const last = span?.deeds.at(-1);
		const has = (kinds: readonly Kind[] = []): boolean => span!.deeds.some(({ kind }) => kinds.includes(kind));
		if (span && has(UNDOES[deed.kind])) span.undoing ??= deed;
		else if (span && has(OUTAGES) && !span.undoing && SERVICE_CHANGES.includes(deed.kind)) span.changedAt ??= deed.to;
		else if (span && last && PREPARATIONS.includes(last.kind) && !span.undoing) span.deeds.push(deed);
		else if (span && deed.kind === 'unlock') span.deeds.push(deed);
		else {
			if (span) span.to = deed.from;
			spans.push({ deeds: [deed], from: deed.from, to });
		}
	}
	return spans;
}
