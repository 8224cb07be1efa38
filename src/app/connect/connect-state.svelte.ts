import type { DiagramName, Language, Lesson } from '../../core/lesson/lesson-types.ts';
import type { Recording } from '../../core/world/recording.ts';
import { StoryEvents } from '../explanation/story-events.ts';
import { isLanguage } from '../look.svelte.ts';
import { preferredLanguage } from '../i18n/messages.ts';
import { kept } from '../keep.ts';
import { BENCH, CHINESE_SENTENCES, COURSE, LESSON_EXTRAS, TERMINAL } from '../parts.ts';
import type { Route } from '../route.ts';
import type { Session } from '../session.svelte.ts';
import { AppState } from '../state.svelte.ts';
import { Link } from './link.svelte.ts';
import type { FromServer, Whole } from './protocol.ts';
import { RealSource, statusAt } from './real-source.ts';
import { CONNECT_WORDS } from './words.ts';

/** What Docker's API tells enough about. */
const DIAGRAMS: readonly DiagramName[] = ['replicas', 'raft', 'ingress', 'networks'];

/** The state of the page that shows a real swarm: one session that never ends, and a lesson beside it if somebody wants one. */
export class ConnectState extends AppState {
	readonly link = new Link((message) => this.hear(message));
	readonly names = DIAGRAMS;
	/** Somebody has confirmed that lessons may break something here. */
	mayBreak = $state(false);
	/** For each lesson that can't be played here, the machines that are missing. */
	missing = $state.raw<Readonly<Record<string, readonly string[]>>>({});
	/** The lesson with everything that's in it. The server follows this one. */
	spoken = $state.raw<Lesson | undefined>();
	/** The step whose goals the server checks. */
	private current = 0;
	private source: RealSource | undefined;

	/** Settles when the swarm can be seen. */
	async open(): Promise<void> {
		const language = kept('language', isLanguage) ?? preferredLanguage(navigator.languages);
		if (language !== 'en' && (await this.hasMessages(language))) {
			await CHINESE_SENTENCES.request().catch(() => {});
			this.language = language;
			this.applyLanguage();
		}
		this.route = { page: 'sandbox' };
		this.pane = 'terminal';
		await Promise.all([BENCH.request(), TERMINAL.request(), COURSE.request()]);
		void this.link.open();
	}

	private async hear(message: FromServer): Promise<void> {
		const { lessonSession: session } = this;
		if (message.type === 'frame' && message.lesson && message.lesson.current !== this.current) {
			// Another tab has turned to it.
			this.step = this.current = message.lesson.current;
		}
		if (message.type === 'whole') await this.take(message);
		else if (message.type === 'frame' || message.type === 'output') this.source?.hear(message);
		else if (message.type === 'ended')
			session?.screens.write(message.machine, `\r\n\x1b[2m${CONNECT_WORDS[this.language].ended}\x1b[m\r\n`);
	}

	/** Takes over everything that the server knows. */
	private async take({ now, machines, view, events, lesson, mayBreak, missing, output = {} }: Whole): Promise<void> {
		const recording: Recording = {
			version: 1,
			seed: 0,
			era: '28.2',
			cluster: {
				machines: machines.map(({ name, role }, i) => ({ name, role, host: i + 1 })),
				formed: true,
				network: '10.0.0.'
			},
			lesson: '',
			inputs: [],
			end: 0
		};
		let session = this.lessonSession;
		if (!session) {
			this.source = new RealSource(this.link, machines, recording);
			session = this.newSession(this.source);
			await session.start(recording);
		}
		this.missing = missing;
		this.mayBreak = mayBreak;
		await this.showLesson(session, lesson?.lesson ?? '');
		session.past = new StoryEvents(events);
		session.adopt({ t: now, view, lesson, output }, recording);
		session.status = statusAt(now);
		// Both, whether there's a lesson or not: it's the same swarm.
		this.lessonSession = this.sandboxSession = session;
		this.step = this.current = lesson?.current ?? 0;
	}

	private async showLesson(session: Session, id: string): Promise<void> {
		if (this.lesson?.id !== id) session.notes.clear();
		const lesson = id === '' ? undefined : await this.loadLesson(id, this.language);
		if (lesson) {
			await LESSON_EXTRAS.request();
			// The server's reasons are those of this one.
			this.spoken = await super.loadLesson(id, 'en');
			session.begun = { ...session.begun!, ...(this.spoken && { lesson: this.spoken }) };
			if (this.lesson?.id !== id) {
				this.pane = 'lesson';
				this.focus = DIAGRAMS.find((name) => lesson.view.includes(name)) ?? this.focus;
			}
		} else this.spoken = undefined;
		this.lesson = lesson;
		this.route = lesson ? { page: 'lesson', lesson: id, step: '' } : { page: 'sandbox' };
	}

	/** Opens a lesson beside the swarm in all tabs; '' closes it. */
	choose(id: string): void {
		this.link.send({ type: 'lesson', id });
	}

	allowFaults(): void {
		this.link.send({ type: 'allow faults' });
	}

	/** The swarm stays as it is: nobody plays a real one to where a step begins. */
	override walkTo(index: number): Promise<void> {
		const step = this.lesson?.steps[index];
		if (!step) return Promise.resolve();
		this.step = index;
		if (step.view && DIAGRAMS.includes(step.view)) this.focus = step.view;
		this.link.send({ type: 'step', index });
		return Promise.resolve();
	}

	override playTo(index: number): Promise<void> {
		return this.walkTo(index);
	}

	/** Links in lessons lead to other lessons. */
	override go(route: Route): void {
		if (route.page === 'lesson' && !this.missing[route.lesson]) this.choose(route.lesson);
	}

	/** Nothing is stored. */
	override keepProgress(): void {}

	override async loadLesson(id: string, language: Language): Promise<Lesson | undefined> {
		const lesson = await super.loadLesson(id, language);
		return lesson && !this.mayBreak ? withoutFaults(lesson, CONNECT_WORDS[language].faultOff) : lesson;
	}
}

/** The lesson with a sentence in the place of each fault. */
function withoutFaults(lesson: Lesson, say: (fault: string) => string): Lesson {
	const escaped = (text: string): string => text.replace(/&/g, '&amp;').replace(/</g, '&lt;');
	const steps = lesson.steps.map((step) => ({
		...step,
		blocks: step.blocks.map((block) =>
			block.type === 'fault' ? { type: 'note' as const, html: `<p>${say(escaped(block.text))}</p>` } : block
		),
		solutions: step.solutions.map((solution) => ({
			...solution,
			actions: solution.actions.filter(({ type }) => type !== 'fault')
		}))
	}));
	return { ...lesson, steps };
}
