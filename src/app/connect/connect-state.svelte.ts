import { DEFAULT_ERA } from '../../core/era/era.ts';
import type { DiagramName, Lesson } from '../../core/lesson/lesson-types.ts';
import type { Recording } from '../../core/world/recording.ts';
import { SOURCE_LANGUAGE, type Language } from '../../core/locale/languages.ts';
import { CLUSTER_VIEWS } from '../cluster/views/lazy.ts';
import { COURSE_TITLES } from '../catalog/site-index.ts';
import { LESSON_EXTRAS } from '../course/lesson/lazy.ts';
import { VIEWS } from '../page/frame/lazy.ts';
import type { Route } from '../routing/route.ts';
import { TERMINAL } from '../xterm/lazy.ts';
import type { Session } from '../simulation/session/session.svelte.ts';
import { EventLog } from '../simulation/session/event-log.ts';
import { initialLanguage } from '../settings/settings.svelte.ts';
import { LAZY_CLUSTER_TEXTS } from '../settings/texts.ts';
import { AppState } from '../state/app-state.svelte.ts';
import type { DiagramSetting } from '../state/diagram-choice.svelte.ts';
import { LessonNavigator } from '../state/lesson-navigator.svelte.ts';
import { escapeText } from '../../core/formats/html.ts';
import { ServerConnection } from './server-connection.svelte.ts';
import type { FromServer, ServerState } from '../../common/connect-protocol.ts';
import { RealSource, statusAt } from './real-source.ts';
import { textsIn } from './texts.ts';

/** The diagrams that can be drawn from the data in Docker's API. */
const DIAGRAMS: readonly DiagramName[] = ['replicas', 'raft', 'ingress', 'networks', 'app'];

/**
 * Lesson navigation for a real swarm. Jumping to a step doesn't replay the earlier steps, so the swarm isn't changed.
 */
class RealWalk extends LessonNavigator {
	override readonly isSimulated = false;
	/** Called when the lesson step changes, to notify the server. */
	onStepChange: (index: number) => void = () => {};

	override goToStep(index: number): Promise<void> {
		const step = this.lesson?.steps[index];
		if (!step) return Promise.resolve();
		this.step = index;
		this.workspace.diagram.enterStep(step.view !== undefined);
		this.onStepChange(index);
		return Promise.resolve();
	}

	override playTo(index: number): Promise<void> {
		return this.goToStep(index);
	}
}

/** The state of the `swarmlab connect` page: a single permanent session, and an optional lesson. */
export class ConnectState extends AppState {
	readonly link = new ServerConnection((message) => this.handleMessage(message));
	readonly names = DIAGRAMS;
	/** True once the user has allowed lessons to inject faults into the real swarm. */
	mayBreak = $state(false);
	/** The machines whose terminal is a shell on the user's own computer. */
	localShells = $state.raw<readonly string[]>([]);
	/** Maps the ID of each unavailable lesson to the machines that it needs and this swarm lacks. */
	missing = $state.raw<Readonly<Record<string, readonly string[]>>>({});
	/** The Docker API requests that the engines have refused. The diagrams may be incomplete without their data. */
	gaps = $state.raw<readonly string[]>([]);
	/** The unmodified lesson in the source language, which is the version that the server checks. */
	sourceLesson = $state.raw<Lesson | undefined>();
	/** The step whose goals the server checks. */
	private current = 0;
	private source: RealSource | undefined;

	declare readonly lessonNav: RealWalk;

	constructor() {
		super(VIEWS, { createNavigator: (...usual) => new RealWalk(...usual) });
		this.workspace.hasExtras = false;
		this.lessonNav.onStepChange = (index) => this.link.send({ type: 'step', index });
		this.course.adapt = (lesson, language) => this.adapted(lesson, language);
	}

	/** Loads the page's lazy modules, and then starts connecting to the server. */
	async open(): Promise<void> {
		await this.initLanguage(initialLanguage());
		this.router.route = { page: 'sandbox' };
		this.workspace.area = 'terminal';
		const parts = [CLUSTER_VIEWS, LAZY_CLUSTER_TEXTS[this.settings.language], TERMINAL, COURSE_TITLES];
		await Promise.all(parts.map((part) => part.request()));
		void this.link.open();
	}

	private async handleMessage(message: FromServer): Promise<void> {
		const { session } = this.lessonNav;
		if (message.type === 'frame' && message.lesson && message.lesson.current !== this.current) {
			// Another browser tab has changed the lesson step, so follow it.
			this.lessonNav.step = this.current = message.lesson.current;
		}
		if (message.type === 'whole' || message.type === 'gaps') this.gaps = message.gaps;
		if (message.type === 'whole') await this.applySnapshot(message);
		else if (message.type === 'frame' || message.type === 'output') this.source?.handleMessage(message);
		else if (message.type === 'ended')
			session?.terminals.screens.write(
				message.machine,
				`\r\n\x1b[2m${textsIn(this.settings.language).ended}\x1b[m\r\n`
			);
	}

	/** Replaces the page's state with a full snapshot from the server. */
	private async applySnapshot({
		now,
		machines,
		localShells,
		view,
		events,
		lesson,
		mayBreak,
		missing,
		output = {}
	}: ServerState): Promise<void> {
		const recording: Recording = {
			version: 1,
			seed: 0,
			era: DEFAULT_ERA,
			cluster: {
				machines: machines.map(({ name, role }, i) => ({ name, role, host: i + 1 })),
				formed: true,
				network: '10.0.0.'
			},
			lesson: '',
			inputs: [],
			end: 0
		};
		this.localShells = localShells;
		let session = this.lessonNav.session;
		if (!session) {
			this.source = new RealSource(this.link, machines, recording);
			session = this.newSession(this.source);
			await session.start(recording);
		}
		this.missing = missing;
		this.mayBreak = mayBreak;
		await this.showLesson(session, lesson?.lesson ?? '');
		session.facts.past = new EventLog(events);
		session.adopt({ t: now, view, lesson, output }, recording);
		session.playback.status = statusAt(now);
		// The lesson and the sandbox share one session, because there's only one real swarm.
		this.lessonNav.session = this.sandboxes.session = session;
		this.lessonNav.step = this.current = lesson?.current ?? 0;
	}

	protected override describeDiagrams(): DiagramSetting {
		const setting = super.describeDiagrams();
		return { ...setting, available: setting.available.filter((name) => DIAGRAMS.includes(name)) };
	}

	private async showLesson(session: Session, id: string): Promise<void> {
		if (this.lessonNav.lesson?.id !== id) session.notes.clear();
		const lesson = id === '' ? undefined : await this.course.load(id, this.settings.lessonLanguage);
		if (lesson) {
			await LESSON_EXTRAS.request();
			// Also load the lesson in the source language, because the server's goal results refer to that version.
			this.sourceLesson = await this.course.loadAsWritten(id, SOURCE_LANGUAGE);
			session.initial = { ...session.initial!, ...(this.sourceLesson && { lesson: this.sourceLesson }) };
			if (this.lessonNav.lesson?.id !== id) {
				this.workspace.area = 'lesson';
				this.workspace.diagram.reset();
			}
		} else this.sourceLesson = undefined;
		this.lessonNav.lesson = lesson;
		this.router.route = lesson ? { page: 'lesson', lesson: id, step: '' } : { page: 'sandbox' };
	}

	/** Opens a lesson in all browser tabs. An empty `id` closes the current lesson. */
	choose(id: string): void {
		this.link.send({ type: 'lesson', id });
	}

	allowFaults(): void {
		this.link.send({ type: 'allow faults' });
	}

	/** Follows links to other available lessons, and ignores all other routes. */
	override go(route: Route): void {
		if (route.page === 'lesson' && !this.missing[route.lesson]) this.choose(route.lesson);
	}

	/** Removes a lesson's faults unless the user has allowed them. */
	private adapted(lesson: Lesson, language: Language): Lesson {
		return this.mayBreak ? lesson : withoutFaults(lesson, textsIn(language).faultOff);
	}
}

/** Returns a copy of the lesson in which each fault is replaced by an explanatory note. */
function withoutFaults(lesson: Lesson, say: (fault: string) => string): Lesson {
	const steps = lesson.steps.map((step) => ({
		...step,
		blocks: step.blocks.map((block) =>
			block.type === 'fault' ? { type: 'note' as const, html: `<p>${say(escapeText(block.text))}</p>` } : block
		),
		solutions: step.solutions.map((solution) => ({
			...solution,
			actions: solution.actions.filter(({ type }) => type !== 'fault')
		}))
	}));
	return { ...lesson, steps };
}
