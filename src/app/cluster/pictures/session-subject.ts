import type { DiagramName, Showable } from '../../../core/lesson/lesson-types.ts';
import type { Language } from '../../../core/locale/languages.ts';
import { reviveView } from '../../../core/view/revive.ts';
import { CLUSTER_TEXTS } from '../../../languages/narration/cluster-texts.ts';
import { resultOf } from '../../simulation/session/command-result.ts';
import type { Session } from '../../simulation/session/session.svelte.ts';
import { fittingLink } from '../../work/links/make-link.ts';
import { explainerFor } from '../explanation/event-explainer.ts';
import { momentsOf } from '../explanation/moments.svelte.ts';
import type { Scene } from '../film/film.ts';
import { Reel } from '../film/reel.ts';
import { captionOf } from '../film/story-shots.ts';
import { maskFor } from './mask.ts';
import { commandBehind, storyFilm, type Past } from './story-film.ts';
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
	const past = pastOf(session, language);
	const { story } = momentsOf(session);
	const { pastView } = session.facts;
	const scene = sceneOf(session, view, past);
	const { diagram } = view;
	return {
		name: `${session.initial?.lesson?.id ?? 'swarmlab'}-${diagram}`,
		language,
		mask: past.mask,
		still: { scene, heading: [], alt: scene.caption },
		film:
			story &&
			(async () => {
				const film = storyFilm(story, await session.stills.framesOf(story), past);
				const alt = film.shots.map(({ caption }) => caption).join(CLUSTER_TEXTS[language].space);
				return { film, heading: [], alt };
			}),
		link: {
			to: 'session',
			address: async () =>
				(await fittingLink(session, await session.call('moment'), { diagram, openAt: pastView })).link
		}
	};
}

function pastOf({ facts, machines, terminals }: Session, language: Language): Past {
	const { commands } = facts.present.cluster;
	return {
		explainer: explainerFor(facts.past),
		machines,
		language,
		mask: maskFor(commands.map(({ line }) => line)),
		outputOf: ({ where, id }) =>
			resultOf(terminals.outputs, { machine: where, id, code: 0 }, language)?.lines.join('\n')
	};
}

function sceneOf(session: Session, { diagram, title, show }: View, past: Past): Scene {
	const { still } = session.selection;
	if (still) {
		const reel = new Reel(storyFilm(still.story, still.frames, past));
		const moment = reel.sceneAt(reel.endOf(still.index));
		const isOwn = diagram === moment.diagram;
		return { ...moment, diagram, show, still: isOwn ? moment.still : undefined, skipped: undefined };
	}
	const { news } = momentsOf(session);
	const command = news && commandBehind([news.event], past);
	return {
		diagram,
		show,
		machines: past.machines,
		// The simulation goes on while the dialog is open.
		cluster: reviveView(structuredClone(session.facts.cluster)),
		now: session.now,
		speed: 0,
		still: undefined,
		caption: news ? past.mask(captionOf(news.headline, news.story, past.explainer, past.language)) : title,
		command: command && { ...command, typed: command.text.length, lines: command.output[0]?.lines ?? [] },
		skipped: undefined,
		isAsked: false
	};
}
