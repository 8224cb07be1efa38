import { checksOf } from '../../core/lesson/lesson-types.ts';
import { isTelling } from '../explanation/story-events.ts';
import { triesOf } from '../lesson/tries.ts';
import { BENCH, LESSON_EXTRAS } from '../parts.ts';
import type { TimeMachine } from '../time/time-machine.svelte.ts';
import type { EmbedState } from './embed-state.svelte.ts';
import { commandsIn } from './code-block.ts';
import { machineNamed } from './machine-names.ts';
import { keepAwake } from './seen.svelte.ts';
import { VERSION, type Answer, type Call, type Connect, type Hello, type News, type Resize } from './protocol.ts';

/** Tells the page around the frame what happens, and does what it asks for (protocol.ts). */
export function talkToHost(app: EmbedState, ready: Promise<void>): void {
	if (parent === window) return;
	const ports = new Set<MessagePort>();
	const tell = (news: News): void => {
		for (const port of ports) port.postMessage(news);
	};
	const readyNews = (): News => ({
		type: 'ready',
		lesson: app.lesson?.id ?? '',
		steps: app.lesson?.steps.slice(app.range.first, app.range.last + 1).map(({ id }) => id) ?? [],
		machines: app.session?.machines.map(({ name }) => name) ?? []
	});
	addEventListener('message', ({ source, data, ports: [port] }: MessageEvent<Partial<Connect> | undefined>) => {
		if (source !== parent || data?.type !== 'swarm-lab:connect' || !port) return;
		ports.add(port);
		port.onmessage = ({ data }: MessageEvent<Call>) =>
			void answer(app, data).then((message) => port.postMessage(message));
		if (data.v !== VERSION)
			port.postMessage({
				type: 'error',
				message: `This embed speaks swarm-lab/${VERSION}, not ${String(data.v)}.`
			} satisfies News);
		void ready.then(() => port.postMessage(readyNews()));
	});
	app.onShare = (link) => tell({ type: 'share', link });
	// Who embeds it isn't known, and this is no secret.
	const post = (message: Hello | Resize): void => parent.postMessage(message, '*');
	post({ type: 'swarm-lab:hello', v: VERSION });

	void ready.then(
		() =>
			$effect.root(() => {
				// It's the reader's own business, unless the author of the page has asked for it.
				if (app.options.progress) reportProgress(app, tell);
				reportEvents(app, tell);
			}),
		(error: unknown) => tell({ type: 'error', message: String(error) })
	);
	reportHeight((height) => {
		post({ type: 'swarm-lab:resize', height });
		tell({ type: 'resize', height });
	});
}

function reportProgress(app: EmbedState, tell: (news: News) => void): void {
	$effect(() => {
		const { lesson } = app;
		const step = lesson?.steps[app.step];
		if (lesson && step) tell({ type: 'step', lesson: lesson.id, step: step.id });
	});

	const told = new Set<string>();
	$effect(() => {
		const { lesson, session } = app;
		const state = session?.lessonState;
		if (!lesson || state?.lesson !== lesson.id) return;
		const { first, last } = app.range;
		for (const [i, step] of lesson.steps.entries()) {
			// What was played for the reader is no merit.
			if (i < first || i > last || session!.notes.played[step.id]) continue;
			for (const [n, { goal }] of checksOf(step).entries()) {
				if (!state.steps[i]?.checks[n]?.passed) continue;
				const key = `${lesson.id}/${step.id}/${n}`;
				if (told.has(key)) continue;
				told.add(key);
				const tries = triesOf(lesson, session!)[step.id] ?? 0;
				const assisted = session!.notes.isAssisted(step.id);
				tell({ type: 'check', lesson: lesson.id, step: step.id, goal: textOf(goal), passed: true, tries, assisted });
			}
		}
		if (told.has(lesson.id) || !state.steps.slice(first, last + 1).every(({ done }) => done)) return;
		told.add(lesson.id);
		tell({ type: 'complete', lesson: lesson.id });
	});
}

function reportEvents(app: EmbedState, tell: (news: News) => void): void {
	$effect(() =>
		app.session?.watch((events) => {
			for (const event of events) if (isTelling(event)) tell({ type: 'event', event });
		})
	);

	$effect(() => {
		const stopped = app.session?.stopped;
		if (stopped) tell({ type: 'error', message: stopped.message });
	});
}

/** Plain text of a line of HTML. */
const textOf = (html: string): string => new DOMParser().parseFromString(html, 'text/html').body.textContent;

/** Says how high the frame would have to be for its diagram or text to fit. */
function reportHeight(report: (height: number) => void): void {
	let last = 0;
	const measure = (): void => {
		const [tallest = 0] = [...document.querySelectorAll('.embed .panel, .embed .scroll')]
			.map(({ scrollHeight, clientHeight }) => scrollHeight - clientHeight)
			.sort((a, b) => b - a);
		const wanted = innerHeight + tallest;
		// Less isn't worth a page that moves.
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

async function answer(app: EmbedState, call: Call): Promise<Answer> {
	try {
		return { type: 'result', id: call.id, value: await keepAwake(() => act(app, call)) };
	} catch (error) {
		return { type: 'error', id: call.id, message: error instanceof Error ? error.message : String(error) };
	}
}

function act(app: EmbedState, call: Call): unknown {
	const { swarmlab } = window;
	switch (call.type) {
		case 'run':
			return swarmlab.ready.then(() => {
				const { node = '' } = call;
				const name = machineNamed(app.session?.machines ?? [], node)?.name ?? node;
				return swarmlab.run(call.command, name ? { node: name } : {});
			});
		case 'play':
			return swarmlab.ready.then(() => play(app, call.code));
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
			return app.setTheme(call.theme === 'auto' ? 'system' : call.theme);
		case 'setLang':
			return app.setLanguage(/^zh\b/i.test(call.lang) ? 'zh-CN' : 'en');
		case 'share':
			return swarmlab.ready.then(() => share(app));
		case 'undo':
			return swarmlab.ready.then(() => timeMachine(app)).then((time) => time.undo());
		case 'seek':
			return swarmlab.ready.then(() => seek(app, call.by));
		default:
			throw new Error(`swarm-lab: there's no call "${String((call as { type: unknown }).type)}"`);
	}
}

async function timeMachine({ session }: EmbedState): Promise<TimeMachine> {
	await BENCH.request();
	return session!.time!;
}

/** From the event in view, or to the present. */
async function seek(app: EmbedState, by: number): Promise<void> {
	const time = await timeMachine(app);
	const { past, lookedAt, latest } = app.session!;
	const events = past.events.filter(isTelling);
	const seq = (lookedAt ? lookedAt.seq : latest?.seq) ?? 0;
	const wanted = events.findLastIndex((event) => event.seq <= seq) + Math.trunc(by);
	const event = events[Math.max(0, wanted)];
	return by && event ? time.lookAt(event) : time.toNow();
}

/** An address that opens the same session anywhere. */
async function share({ session }: EmbedState): Promise<string> {
	const { linkTo } = await import('../share/make-link.ts');
	return linkTo(session!, await session!.moment(), '');
}

/** Types the commands of a post into the terminals, one after another. */
async function play(app: EmbedState, code: string): Promise<void> {
	const { session } = app;
	if (!session) return;
	const { typeActions } = await LESSON_EXTRAS.request();
	const known = commandsIn(code).map(({ node, text }) => ({
		type: 'command' as const,
		node: machineNamed(session.machines, node)?.name ?? session.shown,
		text
	}));
	await typeActions(session, known);
}
