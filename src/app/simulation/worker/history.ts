import type { LessonState } from '../../../core/lesson/runner.ts';
import { lastSizeMark } from '../../../core/shell/size-mark.ts';
import { isNoise } from '../../../core/sim/trace.ts';
import { isAside, type JourneyReport } from '../../../core/trace-events.ts';
import { ClusterView, type SeenEvent } from '../../../core/view/cluster.ts';
import { revived } from '../../../core/view/revive.ts';

/**
 * Events between two stored views of the cluster: at least so many, and so many for each task. Copying a large cluster takes
 * longer than going through a few thousand events again.
 */
const STRETCH = { least: 8192, perTask: 10 } as const;
/** When there are more stretches, the older half is joined in pairs, so a page that's open for days needs little memory. */
const MOST_STRETCHES = 96;
/** From here on, heartbeats are forgotten: nobody looks for them hours later. */
const NOISY_STRETCHES = 48;
/** Characters of a terminal that are shown of the past. */
const MOST_TEXT = 256 * 1024;
/** Different routes of requests that are remembered in order to share them. */
const MOST_ROUTES = 200;
const OTHER_SCREEN = { enter: '\x1b[?1049h', leave: '\x1b[?1049l' } as const;

interface Stretch {
	/** The cluster when it began. */
	view: ClusterView;
	events: SeenEvent[];
}

interface Chunk {
	t: number;
	text: string;
	/** Whether the terminal's other screen was open before it: the one that programs such as nano and watch use. */
	isOther: boolean;
}

/** Everything that has happened in a world, so that any moment can be shown without simulating anything. */
export class History {
	private stretches: Stretch[] = [{ view: new ClusterView(), events: [] }];
	/** What terminals printed, by machine. */
	private readonly output = new Map<string, Chunk[]>();
	/** How the lesson stood, as JSON. */
	private lessons: { t: number; text: string }[] = [];
	private readonly routes = new Map<string, Pick<JourneyReport, 'way' | 'host' | 'hops'>>();

	/** @param view what the world knows of itself; it has seen every event that's added here */
	constructor(private readonly view: ClusterView) {}

	add(event: SeenEvent): void {
		if (event.type === 'journey') this.shareRoute(event);
		const last = this.stretches.at(-1)!;
		last.events.push(event);
		// It doesn't move the view's clock, by which stretches are found.
		if (isAside(event)) return;
		if (last.events.length < STRETCH.least || last.events.length < STRETCH.perTask * this.tasks()) return;
		this.stretches.push({ view: copyOf(this.view), events: [] });
		this.thin();
	}

	/** The history of a world that has lived through the same up to `t`. @param view what that one knows of itself */
	upTo(t: number, view: ClusterView): History {
		const history = new History(view);
		history.stretches = this.stretches
			.filter((stretch, i) => i === 0 || stretch.view.now <= t)
			.map((one) => ({ ...one }));
		const last = history.stretches.at(-1)!;
		last.events = last.events.filter((event) => event.t <= t);
		for (const [machine, printed] of this.output)
			history.output.set(
				machine,
				printed.filter((chunk) => chunk.t <= t).map((chunk) => ({ ...chunk }))
			);
		history.lessons = this.lessons.filter((state) => state.t <= t).map((state) => ({ ...state }));
		return history;
	}

	/** Visitors take the same few routes for hours. A copy for each of them would be most of the history's memory. */
	private shareRoute(journey: JourneyReport): void {
		const { way, host, hops } = journey;
		const key = way + JSON.stringify(hops);
		if (this.routes.size > MOST_ROUTES) this.routes.clear();
		if (!this.routes.has(key)) this.routes.set(key, { way, host, hops });
		Object.assign(journey, this.routes.get(key));
	}

	/** So many tasks are in a copy of the cluster. */
	private tasks(): number {
		let count = this.view.gone.size;
		for (const store of this.view.stores.values()) count += store.tasks.size;
		return count;
	}

	print(machine: string, t: number, text: string): void {
		const printed = this.output.get(machine) ?? [];
		this.output.set(machine, printed);
		const last = printed.at(-1);
		if (last?.t === t) last.text += text;
		else printed.push({ t, text, isOther: last !== undefined && leavesOther(last) });
	}

	noteLesson(t: number, state: LessonState): void {
		const text = JSON.stringify(state);
		const last = this.lessons.at(-1);
		if (last?.text === text) return;
		if (last?.t === t) last.text = text;
		else this.lessons.push({ t, text });
	}

	/** The cluster at the end of a virtual millisecond. */
	at(t: number): ClusterView {
		const from = Math.max(
			0,
			this.stretches.findLastIndex(({ view }) => view.now <= t)
		);
		const view = copyOf(this.stretches[from]!.view);
		for (const event of this.stretches[from]!.events) {
			if (event.t > t) break;
			view.apply(event);
		}
		return view;
	}

	/** What happened after `from` up to `to`; undefined if that's more than `most` events. */
	between(from: number, to: number, most: number): SeenEvent[] | undefined {
		const found: SeenEvent[] = [];
		for (const [i, { events }] of this.stretches.entries()) {
			const next = this.stretches[i + 1]?.view.now;
			if (next !== undefined && next < from) continue;
			for (const event of events) {
				if (event.t <= from) continue;
				if (event.t > to) return found;
				if (found.length === most) return undefined;
				found.push(event);
			}
		}
		return found;
	}

	lessonAt(t: number): LessonState | undefined {
		const text = this.lessons.findLast((state) => state.t <= t)?.text;
		return text === undefined ? undefined : (JSON.parse(text) as LessonState);
	}

	/** What a machine's terminal had printed. Of long texts only the end, from the beginning of a line. */
	textAt(machine: string, t: number): string {
		const printed = this.output.get(machine) ?? [];
		const end = printed.findLastIndex((chunk) => chunk.t <= t) + 1;
		let start = end;
		for (let length = 0; start > 0 && length < MOST_TEXT; start--) length += printed[start - 1]!.text.length;
		const shown = printed.slice(start, end);
		const text = shown.map((chunk) => chunk.text).join('');
		if (start === 0) return text;
		const cut = text.indexOf('\n') + 1;
		let size = lastSizeMark(text.slice(0, cut));
		for (let i = start - 1; size === '' && i >= 0; i--) size = lastSizeMark(printed[i]!.text);
		return size + (shown[0]?.isOther ? OTHER_SCREEN.enter : '') + text.slice(cut);
	}

	private thin(): void {
		const quiet = this.stretches[this.stretches.length - NOISY_STRETCHES];
		if (quiet) quiet.events = quiet.events.filter((event) => !isNoise(event) || isOneOff(event));
		if (this.stretches.length <= MOST_STRETCHES) return;
		const old = this.stretches.splice(0, MOST_STRETCHES / 2);
		const joined = old.flatMap((first, i): Stretch[] =>
			i % 2 === 1 ? [] : [{ view: first.view, events: [...first.events, ...(old[i + 1]?.events ?? [])] }]
		);
		this.stretches.unshift(...joined);
	}
}

/** A detail of a task's life that doesn't come again every few seconds. */
const isOneOff = (event: SeenEvent): boolean =>
	event.type === 'life' && !['heartbeat', 'check', 'next check'].includes(event.what);

const copyOf = (view: ClusterView): ClusterView => revived(structuredClone(view));

/** Whether a terminal shows its other screen after a chunk. */
function leavesOther({ text, isOther }: Chunk): boolean {
	const entered = text.lastIndexOf(OTHER_SCREEN.enter);
	const left = text.lastIndexOf(OTHER_SCREEN.leave);
	return entered === left ? isOther : entered > left;
}
