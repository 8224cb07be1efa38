import { max, range, scaleLinear, sum, tickStep, ticks, type ScaleLinear } from 'd3';
import type { Wait } from '../../../../core/view/reducers/task-history.ts';
import { countdown, countdowns, whyFailed } from '../../../../languages/narration/rollout-text.ts';
import {
	hasCompleted,
	isOnSilentNode,
	MOMENT_MS,
	nextWait,
	type Phase,
	type TaskBar,
	type Rollout,
	type UpdateState,
	type VisitorsRow
} from '../../../../core/view/rollout/rollout.ts';
import { CLUSTER_TEXTS } from '../../../../languages/narration/cluster-texts.ts';
import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
import type { Language } from '../../../../core/locale/languages.ts';
import { isStrip, type DiagramSize } from '../diagram-props.ts';
import { runningStyle } from '../glyphs/task-style.ts';
import type { Label } from '../layout/labels.ts';
import { wrap } from '../layout/text.ts';
import { chartLabel, LabelSpace, LINE, PX, widthOf, type Look } from './labels.ts';
import { bracketOf, isIdle, lanesOf, PITCH, placeBar, type BarLayout, type Bracket, type Span } from './lanes.ts';

type LegendKey = Exclude<keyof ClusterTexts['rollout']['legend'], 'image'>;

interface LegendEntry {
	key: LegendKey;
	text: string;
	isSolid: boolean;
}

const isUp = ({ phase }: { phase: Phase }): boolean => phase === 'listening' || phase === 'running';

export interface RolloutSpace {
	width: number;
	height: number;
	size: DiagramSize;
	/** Width, in px, to keep free for the controls to the right of the title. */
	reserved: number;
}

export const PAD = 12;
const TITLE_PX = 13;
/** Width, in px, of the margin to the right of the chart, where countdowns and failure reasons are shown. */
const NOTES = 190;
const UPDATE_ROW = 24;
const AXIS = 20;
const SHORTEST_AXIS_MS = 15_000;
/**
 * How far the time axis may extend into the future for a running timer. The limit stops long timers from compressing
 * the rest of the chart.
 */
const LOOK_AHEAD_MS = 20_000;

/** Computes the positions of all elements of the Rollout diagram, from top to bottom. */
export class RolloutLayout {
	readonly scale: ScaleLinear<number, number>;
	readonly labels = new LabelSpace();
	readonly title: Label[] = [];
	readonly flags: { t: number; state: UpdateState; x: number; y: number; tag: Span | undefined }[] = [];
	readonly brackets: Bracket[] = [];
	readonly bars: { bar: TaskBar; place: BarLayout }[] = [];
	readonly strips: { row: VisitorsRow; y: number; served: Span[]; failed: Span[]; waited: Span[] }[] = [];
	readonly legend: (LegendEntry & { x: number; y: number })[] = [];
	/** The horizontal ranges during which the update was paused or rolling back. */
	readonly bands: Span[];
	readonly grid: number[] = [];
	/** The y coordinate at which the plot area starts. */
	readonly top: number;
	readonly bottom: number;
	/** Total height in px. During layout, it's also the y coordinate of the next line. */
	height = 8;
	private readonly texts: ClusterTexts['rollout'];
	private readonly edge: number;
	private readonly hasNotes: boolean;
	/** True in a strip, where the bars come first, and the texts below them only get the height that's left. */
	private readonly isLow: boolean;

	constructor(
		private readonly rollout: Rollout,
		private readonly space: RolloutSpace,
		private readonly language: Language
	) {
		const { width, size } = space;
		this.texts = CLUSTER_TEXTS[language].rollout;
		this.edge = width - PAD;
		this.hasNotes = size === 'focus' && width >= 560;
		this.isLow = isStrip(size, space.height);
		if (this.isLow) this.height = 4;
		const names = [this.texts.updateRow, ...rollout.rows.map(({ name }) => name)];
		if (rollout.visitors.length > 0) names.push(CLUSTER_TEXTS[language].visitors.title);
		if (rollout.visitors.length > 1) names.push(...rollout.visitors.map(({ site }) => site));
		const left =
			PAD +
			(size === 'peek'
				? 0
				: Math.min(
						width / 5,
						max(names, (name) => widthOf(name))!
					) + 10);
		this.scale = scaleLinear(domainOf(rollout), [left, this.edge - (this.hasNotes ? NOTES : 0)]).clamp(true);
		// If no status change is in the visible range, use the current status throughout. This happens in long restart
		// loops, when the update paused earlier.
		const states = rollout.flags.length > 0 ? rollout.flags : [{ t: rollout.from, state: rollout.status }];
		this.bands = states.flatMap(({ t, state }, i): Span[] =>
			isAlarm(state) ? [[this.x(t), this.x(states[i + 1]?.t ?? rollout.to)]] : []
		);
		this.placeHead();
		this.top = this.height;
		if (rollout.flags.length + rollout.waits.length > 0) this.placeUpdate();
		const legend = size === 'peek' ? [] : this.legendLines();
		const below =
			size === 'peek'
				? rollout.visitors.length * LINE
				: AXIS + rollout.visitors.length * (this.hasNotes || this.isLow ? 32 : 48);
		this.placeRows(space.height - this.height - below - (this.isLow ? 0 : legend.length * (LINE + 2)) - 8);
		for (const row of rollout.visitors) this.placeVisitors(row);
		this.bottom = this.height;
		if (size !== 'peek') this.placeAxis();
		if (!this.hasNotes && size !== 'peek')
			for (const text of countdowns(rollout, language))
				if (this.hasRoomFor(this.linesOf(text).length * LINE)) this.paragraph(text, 'strong');
		for (const line of this.hasRoomFor(legend.length * (LINE + 2)) ? legend : []) {
			const y = this.nextLine(LINE + 2);
			for (const entry of line) {
				this.legend.push({ ...entry, y });
				this.labels.putAt(entry.text, entry.x + 22, y, 'quiet');
			}
		}
		this.height = Math.floor(this.height + 6);
	}

	readonly x = (t: number): number => Math.round(this.scale(t) * 2) / 2;

	/** Appends a line of the given height, and returns the y coordinate of its centre. */
	private nextLine(height: number): number {
		this.height += height;
		return this.height - height / 2;
	}

	private hasRoomFor(height: number): boolean {
		return !this.isLow || this.height + height + 6 <= this.space.height;
	}

	private linesOf(text: string): string[] {
		return wrap(text, this.edge - PAD, PX, 'sans', 600);
	}

	private paragraph(text: string, tone: Look): void {
		for (const line of this.linesOf(text)) this.labels.putAt(line, PAD, this.nextLine(LINE), tone);
	}

	private rowName(wordings: readonly string[], y: number): boolean {
		return this.labels.put(wordings, [PAD, this.x(0) - 6], y, 'strong');
	}

	private placeHead(): void {
		const { rollout, texts, space } = this;
		const right = this.edge - space.reserved;
		for (const text of wrap(
			texts.about(rollout.service.name, texts.status(rollout)),
			right - PAD,
			TITLE_PX,
			'sans',
			600
		))
			this.title.push(chartLabel(text, PAD, this.nextLine(20), 'strong', TITLE_PX));
		if (space.size === 'peek') return;
		const last = this.title.at(-1)!;
		const y = last.y + last.height / 2;
		const settings = rollout.update ? texts.update(rollout.update) : '';
		const beside = PAD + last.width + 14;
		if (!this.labels.put([settings], [beside, right], y, 'quiet') && !this.isLow) this.paragraph(settings, 'quiet');
		if (rollout.culprit) this.paragraph(texts.cause(rollout.culprit), hasCompleted(rollout.culprit) ? 'ink' : 'bad');
		if (rollout.leftOut > 0) this.paragraph(texts.leftOut(rollout.leftOut), 'quiet');
		if (!this.isLow) this.height += 5;
	}

	private placeUpdate(): void {
		const { rollout, texts, labels, x } = this;
		const y = this.nextLine(UPDATE_ROW) - 2;
		this.rowName([texts.updateRow], y);
		// Place the labels of pauses and rollbacks first. Each label goes on whichever side of its marker is free.
		for (const { t, state } of [...rollout.flags].sort((a, b) => Number(isAlarm(b.state)) - Number(isAlarm(a.state)))) {
			const width = widthOf(texts.flags[state]) + 14;
			const isFree = (from: number): boolean =>
				from >= x(0) &&
				from + width <= this.edge + PAD &&
				this.flags.every(({ tag }) => !tag || from >= tag[1] || from + width <= tag[0]);
			const sides = [x(t), x(t) - width];
			const from = (state.endsWith('completed') || state.endsWith('paused') ? sides : sides.reverse()).find(isFree);
			this.flags.push({ t, state, x: x(t), y, tag: from === undefined ? undefined : [from, from + width] });
			if (from !== undefined) labels.block(from, from + width, y);
		}
		// Tasks that are updated in parallel each have their own delay. If the delays overlap, draw only the first.
		const shown: Wait[] = [];
		for (const wait of rollout.waits) if (wait.from >= (shown.at(-1)?.to ?? 0)) shown.push(wait);
		for (const wait of shown) {
			const bracket = bracketOf(wait, rollout, x, y);
			this.brackets.push(bracket);
			labels.put(texts.wait(wait), [bracket.from + 4, bracket.to - 4], y, 'quiet', true);
		}
		const after = Math.max(x(rollout.to), this.brackets.at(-1)?.to ?? 0) + 8;
		if (this.hasNotes) labels.put([countdown(rollout.waits, rollout, this.language)], [after, this.edge], y, 'strong');
	}

	/**
	 * Lays out one row per slot. A slot's tasks get separate lanes if there's enough height, and otherwise share one
	 * lane.
	 */
	private placeRows(space: number): void {
		const { rollout, labels, x } = this;
		const { rows } = rollout;
		const lanes = rows.map(({ bars }) => lanesOf(bars));
		const counts = lanes.map((row) => max(row)! + 1);
		// During an update, reserve a second lane per slot for the replacement task.
		const needed = sum(counts, (count) => Math.max(count, rollout.status === 'updating' ? 2 : 1));
		const roomy = (space - rows.length * 3) / needed;
		const isSmall = this.space.size === 'peek';
		const isShared = roomy < PITCH.labelled && (isSmall || this.isLow || needed > 4);
		const least = isSmall
			? 1
			: !isShared
				? PITCH.labelled
				: rows.length <= 6 && !this.isLow
					? PITCH.single
					: PITCH.least;
		const pitch = Math.max(least, Math.min(PITCH.most, isShared ? space / rows.length : roomy));
		const height = pitch >= PITCH.single ? Math.max(12, pitch - 8) : pitch * 0.7;
		for (const [r, { name, key, bars }] of rows.entries()) {
			const top = this.height + height / 2 + 1;
			this.height += isShared ? pitch : counts[r]! * pitch + 3;
			this.rowName([name, name.endsWith(`.${key}`) ? `.${key}` : ''], top);
			for (const [i, bar] of bars.entries()) {
				const covered = isShared && i > 0 ? (bars[i - 1]!.end?.t ?? rollout.to) : 0;
				const place = placeBar(bar, rollout, x, top + (isShared ? 0 : lanes[r]![i]! * pitch), height, covered);
				this.bars.push({ bar, place });
				if (height < 12) continue;
				for (const check of place.checks) labels.block(check.x - 6, check.x + 6, place.y);
				if (bar.isFailure || hasCompleted(bar)) labels.block(place.span[1] - 8, place.span[1] + 8, place.y);
			}
		}
		this.height += 2;
		for (const [i, { bar, place }] of this.bars.entries()) {
			const lane = this.bars.slice(i).filter((other) => other.place.y === place.y);
			const taken =
				max(
					lane.flatMap((other) => other.place.brackets),
					({ to }) => to
				) ?? 0;
			const note = this.hasNotes ? countdown(bar.waits, rollout, this.language, bar.machine) : '';
			if (note) labels.put([note], [Math.max(x(rollout.to), taken) + 8, this.edge], place.y, 'strong');
			const next = lane[1]?.place;
			if (height >= 12)
				this.labelBar(bar, place, next ? Math.min(next.span[0], next.brackets[0]?.from ?? Infinity) : this.edge);
		}
	}

	/**
	 * Places the labels inside and after a task's bar.
	 * @param limit the x coordinate at which the next task in the same lane starts
	 */
	private labelBar(bar: TaskBar, { phases, span, y, brackets }: BarLayout, limit: number): void {
		const { texts, labels, x } = this;
		const names = [texts.bar(bar), bar.version ? texts.bar({ ...bar, machine: '' }) : bar.machine];
		const inside = ([from, to]: Span): Span => [from + 5, Math.min(to, limit) - 4];
		for (const wait of bar.waits) {
			if (wait.kind === 'check') continue;
			const to = isIdle(wait) && this.rollout.isLive ? wait.to : Math.min(wait.to, this.rollout.to);
			const pulled = wait.kind === 'restart' ? (phases.find(({ phase }) => phase === 'pulling')?.span[1] ?? 0) : 0;
			const wordings = isIdle(wait) ? texts.wait(wait) : texts.wait(wait).slice(0, -1);
			labels.put(wordings, inside([Math.max(pulled, x(wait.from)), x(to)]), y, 'quiet', true);
		}
		const tone = runningStyle(bar) === 'solid' ? 'inherit' : 'ink';
		if (!phases.some((one) => isUp(one) && labels.put(names, inside(one.span), y, tone)))
			phases.some((one) => !isUp(one) && labels.put(names, inside(one.span), y, 'ink', true));
		const after = Math.max(span[1], ...brackets.map(({ to }) => to)) + 9;
		for (const one of phases)
			if (one.phase === 'pulling' || one.phase === 'starting')
				labels.put([texts.legend[one.phase]], inside(one.span), y, 'quiet', true);
		const silences = bar.waits.filter(({ kind }) => kind === 'unnoticed');
		// The node isn't Down until the managers' wait is over, whichever timer ends before that.
		if (nextWait(silences, this.rollout)) return;
		if (!bar.end && bar.error) labels.put([texts.pending], [after, limit], y, 'bad');
		else if (isOnSilentNode(bar)) labels.put([texts.markedDown(bar.machine), 'Down'], [after, limit - 4], y, 'bad');
		else if (bar.isFailure || bar.isSurplus || bar.end?.why === 'exited') {
			const tone = bar.isFailure && !hasCompleted(bar) ? 'bad' : 'quiet';
			// Keep the label on one side of the line that marks the present.
			const now = this.rollout.isLive ? x(this.rollout.to) : Infinity;
			if (!labels.put(texts.ending(bar), [after, Math.min(limit, now - 2) - 4], y, tone))
				labels.put(texts.ending(bar), [Math.max(after, now + 8), limit - 4], y, tone);
		}
	}

	private placeVisitors(row: VisitorsRow): void {
		const { rollout, texts, labels, x } = this;
		const y = this.nextLine(LINE) + 1;
		const [from = 0, to = 0] = this.scale.domain();
		const step = Math.max(1000, tickStep(from, to, (x(to) - x(from)) / 8));
		// The time ranges that slow requests spent waiting before they failed.
		const waited = row.failures.filter(({ ms }) => ms > MOMENT_MS).map(({ t, ms }): Span => [x(t - ms), x(t)]);
		const strip = { row, y, waited, served: [] as Span[], failed: [] as Span[] };
		for (const t of range(Math.floor(from / step) * step, rollout.to + 1, step)) {
			const cell: Span = [x(t), Math.max(x(t) + 1, x(Math.min(t + step, rollout.to)) - 1.5)];
			if (row.failures.some((failure) => failure.t >= t && failure.t < t + step)) strip.failed.push(cell);
			else if (row.served.some((served) => served.from < t + step && served.to >= t)) strip.served.push(cell);
		}
		this.strips.push(strip);
		if (this.space.size === 'peek') return;
		const isAlone = rollout.visitors.length === 1;
		const isNamed = this.rowName([isAlone ? CLUSTER_TEXTS[this.language].visitors.title : row.site], y);
		const tone = row.failed > 0 || row.isFailingNow ? 'bad' : 'good';
		const count = isNamed ? texts.failed(row) : texts.about(row.site, texts.failed(row));
		const why = whyFailed(row, this.language);
		this.height += 2;
		if (!this.hasNotes || !labels.put([count], [x(rollout.to) + 8, this.edge], y, tone))
			this.paragraph(why && !this.isLow ? texts.about(count, why) : count, tone);
		else if (why) {
			const left = Math.max(PAD, Math.min(strip.failed[0]![0], this.edge - widthOf(why)));
			labels.put([why], [left, this.edge], this.nextLine(LINE), 'bad');
		}
	}

	private placeAxis(): void {
		const { rollout, texts, labels, x } = this;
		const y = this.nextLine(AXIS);
		const centred = (text: string, at: number, tone: Look): boolean =>
			labels.putAt(text, Math.min(at - widthOf(text) / 2, this.edge - widthOf(text)), y, tone);
		if (rollout.isLive) centred(texts.now, x(rollout.to), 'strong');
		else if (rollout.later === undefined) labels.put([texts.settled], [x(rollout.to) + 8, this.edge], y, 'quiet');
		const [from = 0, to = 0] = this.scale.domain().map((t) => Math.max(0, t - rollout.start));
		const unit = to - from > 300_000 ? 60_000 : 1000;
		for (const n of ticks(from / unit, to / unit, Math.max(3, (x(Infinity) - x(0)) / 100)).filter(Number.isInteger)) {
			const at = x(rollout.start + n * unit);
			this.grid.push(at);
			centred(texts.tick(n * unit, unit > 1000), at, 'quiet');
		}
	}

	/** Returns the legend's entries, wrapped into lines. Only symbols that appear in the chart are included. */
	private legendLines(): (LegendEntry & { x: number })[][] {
		const { legend } = this.texts;
		const used = new Map<string, LegendEntry>();
		const use = (key: LegendKey, text = legend[key], isSolid = false): void =>
			void used.set(`${text} ${isSolid}`, { key, text, isSolid });
		for (const bar of this.rollout.rows.flatMap(({ bars }) => bars)) {
			const { phases, checks, routed } = placeBar(bar, this.rollout, this.x, 0, 0, 0);
			const version = bar.imageAge === 'old' ? legend.image : this.texts.bar({ ...bar, machine: '' });
			for (const one of phases)
				if (isUp(one)) use(one.phase, version || legend[one.phase], runningStyle(bar) === 'solid');
				else use(one.phase);
			for (const { result } of checks) use(result);
			if (routed.length > 0) use('routed');
		}
		const order = Object.keys(legend);
		const lines: (LegendEntry & { x: number })[][] = [];
		let x = Infinity;
		for (const entry of [...used.values()].sort((a, b) => order.indexOf(a.key) - order.indexOf(b.key))) {
			const { text } = entry;
			if (x + 22 + widthOf(text) > this.edge) {
				lines.push([]);
				x = PAD;
			}
			lines.at(-1)!.push({ ...entry, x });
			x += 30 + widthOf(text);
		}
		return lines;
	}
}

export const isAlarm = (state: string): boolean => state.endsWith('paused') || state === 'rollback_started';

/**
 * Returns the start and end of the time axis. During a rollout, the axis grows in a few large steps, so that the bars
 * rarely move.
 */
function domainOf({ from, to, isLive, waits, rows }: Rollout): [number, number] {
	if (!isLive) return [from, Math.max(to, from + 1)];
	const timers = [...waits, ...rows.flatMap(({ bars }) => bars.flatMap((bar) => bar.waits))];
	// Count a stop grace period at its full length even if it ended early, so that the axis doesn't shrink again.
	const needed =
		Math.max(
			to,
			...timers.map((wait) => Math.min(wait.kind === 'grace' ? wait.from + wait.ms : wait.to, to + LOOK_AHEAD_MS))
		) - from;
	let length = SHORTEST_AXIS_MS;
	while (length < needed) length *= 1.5;
	return [from, from + length];
}
