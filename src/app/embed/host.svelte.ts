import { checksOf } from '../../core/lesson/lesson-types.ts';
import type { SeenEvent } from '../../core/view/cluster.ts';
import { isSignificant } from '../simulation/session/event-log.ts';
import { triesOf } from '../simulation/session/tries.ts';
import { offeredLanguage } from '../settings/settings.svelte.ts';
import { LINK_BUILDER } from '../work/links/lazy.ts';
import { Lazy } from '../ui/loading/lazy.svelte.ts';
import type { EmbedState } from './embed-state.svelte.ts';
import { machineNamed } from './machine-names.ts';
import { keepAwake } from './visibility.svelte.ts';
import { openPorts } from './ports.ts';
import type { Call, News, Resize } from './protocol.ts';

const BLOCKS = new Lazy(() => import('./blocks/calls.ts'));
const DRILLING = new Lazy(() => import('../tools/drill/drill-state.svelte.ts'));

/** Connects the frame to the host page: emits events and handles calls (see protocol.ts). */
export function connectToHost(app: EmbedState, ready: Promise<void>): void {
	if (parent === window) return;
	const readyEvent = (): News => ({
		type: 'ready',
		lesson: app.lessonNav.lesson?.id ?? '',
		steps: app.lessonNav.lesson?.steps.slice(app.range.first, app.range.last + 1).map(({ id }) => id) ?? [],
		machines: (app.session?.machines ?? app.lesson?.cluster.machines ?? []).map(({ name }) => name)
	});
	const emit = openPorts(
		(call) => keepAwake(() => handleCall(app, call)),
		async () => {
			app.requests?.repeat();
			await ready;
			return app.problem ? [{ type: 'error', message: app.problem }, readyEvent()] : [readyEvent()];
		}
	);
	app.emit = emit;

	void ready.then(
		() =>
			$effect.root(() => {
				// The reader's progress is private unless the `progress` option is set.
				if (app.options.progress) reportProgress(app, emit);
				reportEvents(app, emit);
			}),
		(error: unknown) => emit({ type: 'error', message: String(error) })
	);
	// A post sizes its own panel, so don't report the height. Preload the block player, which is needed next.
	if (app.isPost) return void BLOCKS.request().catch(() => {});
	reportHeight((height) => {
		parent.postMessage({ type: 'swarm-lab:resize', height } satisfies Resize, '*');
		emit({ type: 'resize', height });
	});
}

function reportProgress(app: EmbedState, emit: (news: News) => void): void {
	$effect(() => {
		const { lesson } = app.lessonNav;
		const step = lesson?.steps[app.lessonNav.step];
		if (lesson && step) emit({ type: 'step', lesson: lesson.id, step: step.id });
	});

	const reported = new Set<string>();
	$effect(() => {
		const { lesson, session } = app.lessonNav;
		const state = session?.facts.lessonState;
		if (!lesson || state?.lesson !== lesson.id || app.lessonNav.watch) return;
		const { first, last } = app.range;
		for (const [i, step] of lesson.steps.entries()) {
			// Skip steps that are outside the range or were played automatically.
			if (i < first || i > last || session!.notes.played[step.id]) continue;
			for (const [n, { goal }] of checksOf(step).entries()) {
				if (!state.steps[i]?.checks[n]?.passed) continue;
				const key = `${lesson.id}/${step.id}/${n}`;
				if (reported.has(key)) continue;
				reported.add(key);
				const tries = triesOf(lesson, session!.facts, session!.notes)[step.id] ?? 0;
				const assisted = session!.notes.isAssisted(step.id);
				emit({ type: 'check', lesson: lesson.id, step: step.id, goal: textOf(goal), passed: true, tries, assisted });
			}
		}
		if (reported.has(lesson.id) || !state.steps.slice(first, last + 1).every(({ done }) => done)) return;
		reported.add(lesson.id);
		emit({ type: 'complete', lesson: lesson.id });
	});
}

function reportEvents(app: EmbedState, emit: (news: News) => void): void {
	const report = (events: readonly SeenEvent[]): void => {
		for (const event of events) if (isSignificant(event)) emit({ type: 'event', event });
	};
	$effect(() => app.session?.facts.watch(report));
	$effect(() => {
		if (app.lessonNav.watch) app.lessonNav.watch.onEvents = report;
	});

	$effect(() => {
		const stopped = app.session?.stopped;
		// Don't report a crash caused by another lab in the shared worker, because this lab recovers automatically.
		if (stopped && stopped.cause !== 'neighbour') emit({ type: 'error', message: stopped.message });
	});
}

/** Converts HTML to plain text. */
const textOf = (html: string): string => new DOMParser().parseFromString(html, 'text/html').body.textContent;

/** Calls `report` with the height that the frame needs to show its diagram or text without scrolling. */
function reportHeight(report: (height: number) => void): void {
	let last = 0;
	const measure = (): void => {
		const [tallest = 0] = [...document.querySelectorAll('.embed .focus, .embed .scroll')]
			.map(({ scrollHeight, clientHeight }) => scrollHeight - clientHeight)
			.sort((a, b) => b - a);
		const wanted = innerHeight + tallest;
		// Ignore small changes, to avoid needless layout shifts in the host page.
		if (Math.abs(wanted - last) < 8) return;
		last = wanted;
		report(wanted);
	};
	const observer = new ResizeObserver(measure);
	observer.observe(document.documentElement);
	new MutationObserver(() => requestAnimationFrame(measure)).observe(document.getElementById('app')!, {
		childList: true,
		subtree: true
	});
}

function handleCall(app: EmbedState, call: Call): unknown {
	const { swarmlab } = window;
	/** Resolves when there's a session. A film ends for that, and its cluster becomes the session. */
	const inSession = (): Promise<void> => swarmlab.ready.then(() => app.lessonNav.watch?.takeOver());
	switch (call.type) {
		case 'run':
			return inSession().then(() => {
				const { node = '' } = call;
				const name = machineNamed(app.session?.machines ?? [], node)?.name ?? node;
				return swarmlab.run(call.command, name ? { node: name } : {});
			});
		case 'play':
			if (typeof call.code !== 'string') throw new Error('swarm-lab: "play" needs the text of a block as its "code"');
			return app.options.drill ? swarmlab.ready.then(() => drill(call.code)) : play(app, call.code, inSession());
		case 'block':
			return inSession().then(async () => {
				await app.resetting;
				// Capture the lab before the player has loaded, so that the block doesn't run in a new cluster after a reset.
				const { lab } = app;
				if (!lab) throw new Error('swarm-lab: no machines are running');
				return (await BLOCKS.request()).playBlock(app, lab, call);
			});
		case 'reply':
			return app.requests?.handleReply(call.number, call.value);
		case 'fault':
			return swarmlab.ready.then(() => swarmlab.fault(call.text));
		case 'goto':
			return swarmlab.ready.then(() => swarmlab.goto(call.step));
		case 'reset':
			return swarmlab.ready.then(() => app.reset());
		case 'snapshot':
			return swarmlab.ready.then(() => swarmlab.snapshot());
		case 'load':
			return app.go({ page: 'lesson', lesson: call.lesson, step: call.step ?? '' });
		case 'setTheme':
			return app.settings.setTheme(call.theme === 'auto' ? 'system' : call.theme);
		case 'setLang':
			return app.setLanguage(offeredLanguage(call.lang));
		case 'share':
			return inSession().then(() => share(app));
		case 'undo':
			return inSession().then(() => app.session?.time.undo());
		case 'seek':
			return inSession().then(() => app.session && seek(app, call.by));
		default:
			throw new Error(`swarm-lab: there's no call "${String((call as { type: unknown }).type)}"`);
	}
}

/** Seeks by the given number of significant events. Returns to the present if `by` is 0 or goes past the last event. */
function seek(app: EmbedState, by: number): Promise<void> {
	const { time, facts, selection } = app.session!;
	const { past, pastView } = facts;
	const events = past.events.filter(isSignificant);
	const seq = (pastView ? pastView.seq : selection.latest?.seq) ?? 0;
	const wanted = events.findLastIndex((event) => event.seq <= seq) + Math.trunc(by);
	const event = events[Math.max(0, wanted)];
	return by && event ? time.seekToEvent(event) : time.toNow();
}

/** Returns a link that reproduces the current session. */
async function share({ session, settings, workspace }: EmbedState): Promise<string> {
	if (!session) throw new Error('swarm-lab: no machines are running');
	const { agreedLink } = await LINK_BUILDER.request();
	const made = await agreedLink(session, settings.language, { diagram: workspace.focus });
	if (!made) throw new Error("swarm-lab: the reader doesn't want to share this session");
	return made.link;
}

/** Runs the fire drill on the given stack file. */
async function drill(text: string): Promise<void> {
	const { drillState: drilling } = await DRILLING.request();
	drilling.edit(text);
	await drilling.start();
}

/** Types the commands of a code block into the terminals. */
function play(app: EmbedState, code: string, ready: Promise<void>): Promise<void> {
	const loaded = Promise.all([BLOCKS.request(), ready]);
	const playNow = async (): Promise<void> => {
		const [{ playCode }] = await loaded;
		if (app.lab) await playCode(app, app.lab, code);
	};
	// Clicking Run created this frame, so `timeOrigin` orders the blocks by click time.
	return app.peers?.inTurn(performance.timeOrigin, loaded, playNow) ?? playNow();
}
