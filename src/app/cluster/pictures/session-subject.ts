import type { DiagramName, Showable } from '../../../core/lesson/lesson-types.ts';
import type { Language } from '../../../core/locale/languages.ts';
import { reviveView } from '../../../core/view/revive.ts';
import { resultOf } from '../../simulation/session/command-result.ts';
import type { Session } from '../../simulation/session/session.svelte.ts';
import { cleanCopy } from '../../work/cleaning/clean-session.ts';
import { copyForLink, linkTo } from '../../work/links/make-link.ts';
import { EventExplainer } from '../explanation/event-explainer.ts';
import { momentsOf } from '../explanation/moments.svelte.ts';
import { subjectOfSession } from '../explanation/session-subject.ts';
import type { Film, Scene } from '../film/film.ts';
import { Reel } from '../film/reel.ts';
import { captionOf } from '../film/story-shots.ts';
import { cutFilm } from './cut-film.ts';
import { Mask } from './mask/mask.ts';
import { maskedData } from './mask/masked-data.ts';
import { sourcesOf, suppliesOf } from './mask/sources.ts';
import { cutOf } from './story-cut.ts';
import { commandBehind, storyFilm, storyText, type Past } from './story-film.ts';
import type { Subject } from './subject.ts';

/** The diagram in view. */
export interface View {
	diagram: DiagramName;
	/** The diagram's name, for a picture that has no other caption. */
	title: string;
	show: readonly Showable[];
}

/** Returns what a session shows now, and the story that's being stepped through or is on offer. */
export function sessionSubject(session: Session, view: View, language: Language): Subject {
	const pastWith = pastOf(session, language);
	const { story } = momentsOf(session);
	const cut = story && cutOf(story, session.facts.past, session.facts.present.cluster);
	const { pastView } = session.facts;
	const sceneIn = sceneOf(session, view);
	const { diagram } = view;
	const subject = subjectOfSession(session);
	const withSubject = (film: Film): Film => ({ ...film, chapters: film.chapters.map((one) => ({ ...one, subject })) });
	return {
		name: `${session.initial?.lesson?.id ?? 'swarmlab'}-${diagram}`,
		language,
		still(shown) {
			const past = pastWith(shown);
			const scene = { ...sceneIn(past), subject };
			return { scene, heading: [], alt: scene.caption, mask: past.mask };
		},
		film:
			cut &&
			(async (shown) => {
				const past = pastWith(shown);
				const film = withSubject(cutFilm(cut, await session.stills.framesOf(cut), past));
				return { film, heading: [], alt: storyText(story, past), mask: past.mask };
			}),
		link: {
			to: 'session',
			async address() {
				const cleaned = await cleanCopy(session, await copyForLink(session), []);
				return cleaned.needed.length > 0 ? undefined : linkTo(session, cleaned, { diagram, openAt: pastView });
			}
		}
	};
}

/** Returns a function that masks the session's past, except for the values that the author shows. */
function pastOf(
	{ facts, machines, terminals, initial }: Session,
	language: Language
): (shown: ReadonlySet<string>) => Past {
	const events = [...facts.past.events];
	const originals = new EventExplainer(events);
	const sources = sourcesOf(facts.present.cluster, events, initial?.lesson && suppliesOf(initial.lesson));
	return (shown) => ({
		// Most events aren't in the picture. They get a mask of their own, so that the dialog doesn't list their values.
		explainer: new EventExplainer(maskedData(events, new Mask(sources, shown))),
		original: (seq) => originals.find(seq),
		machines,
		language,
		mask: new Mask(sources, shown),
		outputOf: ({ where, id }) =>
			resultOf(terminals.outputs, { machine: where, id, code: 0 }, language)?.lines.join('\n')
	});
}

/** Returns a function that builds the scene which the session shows now. */
function sceneOf(session: Session, { diagram, title, show }: View): (past: Past) => Scene {
	const { still } = session.selection;
	if (still)
		return (past) => {
			const reel = new Reel(storyFilm(still.story, still.frames, past));
			const moment = reel.sceneAt(reel.endOf(still.index));
			const isOwn = diagram === moment.diagram;
			return { ...moment, diagram, show, still: isOwn ? moment.still : undefined, skipped: undefined };
		};
	const latest = momentsOf(session).news;
	// The simulation goes on while the dialog is open.
	const snapshot = reviveView(structuredClone(session.facts.cluster));
	const { now } = session;
	return (past) => {
		const { mask, explainer, language, machines } = past;
		const [news, cluster] = maskedData([latest, snapshot] as const, mask);
		const command = news && commandBehind([news.event], past);
		return {
			diagram,
			show,
			machines,
			cluster,
			now,
			speed: 0,
			share: 1,
			still: undefined,
			caption: news ? mask.sentence(captionOf(news.headline, news.story, explainer, language)) : title,
			command: command && { ...command, typed: command.text.length, lines: command.output[0]?.lines ?? [] },
			skipped: undefined,
			isAsked: false
		};
	};
}
