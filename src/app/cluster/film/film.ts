// A film is plain data: a trace, and the shots that show it. `Reel` turns a position in it into a `Scene`.
import type { DiagramName, Showable } from '../../../core/lesson/lesson-types.ts';
import type { ClusterView, SeenEvent } from '../../../core/view/cluster.ts';
import type { Moment, StillOf } from '../../../core/view/moments/story.ts';
import type { Beat } from '../../../core/view/slow-motion.ts';
import type { Subject } from '../../../core/view/subject.ts';
import type { RecordedBeat } from '../../simulation/worker/beat-finder.ts';
import type { DiagramProps } from '../diagrams/diagram.ts';

/** The rows of a film's terminal, which its commands and their output share. */
export const TERMINAL_ROWS = 6;

export interface Film {
	title: string;
	machines: DiagramProps['machines'];
	/** The cluster before the first event. By default, the events begin with the simulation. */
	start?: ClusterView;
	/** The trace. It can be empty if every shot is a still of a story that has its frames. */
	events: readonly SeenEvent[];
	stories: readonly FilmStory[];
	/** A chapter can be without shots. */
	chapters: readonly { id: string; title: string; subject?: Subject | undefined }[];
	shots: readonly Shot[];
}

export interface FilmStory {
	moments: readonly Moment[];
	/** The cluster in each moment. By default, it's computed from the film's events. */
	frames?: readonly ClusterView[];
}

/** A stretch of a film with one diagram and one caption. Its texts are plain, with backticks around code. */
export interface Shot {
	/** The index of the shot's chapter. */
	chapter: number;
	/** The shot's length, in real ms at normal speed. */
	ms: number;
	diagram: DiagramName;
	/** The diagram's optional parts, such as Raft's log. */
	show?: readonly Showable[];
	/** A story's moment begins with its messages on their way. */
	picture: Run | { story: number; moment: number };
	caption: string;
	/**
	 * If set, the caption waits for its picture: this many characters appear once the command has been entered, and the
	 * rest, with the answer, when the run is over.
	 */
	leadLength?: number;
	/** How long after the command those first characters appear, in real ms. */
	leadDelay?: number;
	command?: ShotCommand;
	/** Says how much time was left out before this shot or is compressed in it, as in "12 s later". */
	skipped?: string;
	/** Set if the film waits for the viewer at the shot's end. */
	hold?: Hold;
	/** The right choice of the last hold, followed by those that were tied with it. */
	answers?: readonly string[];
}

/** A place in the trace: the state after all events up to this virtual time and sequence number. */
export type Point = Moment['at'];

/** A stretch of the trace. It plays for `ms` of real time once the shot's command has been typed, and then stands still. */
export interface Run {
	from: Point;
	to: Point;
	ms: number;
	/** The beats of slow motion at which it stops. Their time is part of `ms`. */
	beats?: readonly RecordedBeat[];
}

/** The command or fault that a shot is about. */
export interface ShotCommand {
	/** The prompt's machine. A fault has none. */
	machine: string | undefined;
	text: string;
	/** True if the shot begins by typing the command. */
	isTyped?: boolean;
	/** The lines to show, each set from its virtual time on. */
	output: readonly { t: number; lines: readonly string[] }[];
	/** The virtual time from which it's shown, if it follows an earlier command. */
	t?: number;
	/** The commands or file changes that lead up to this one, and stay above it. Only the first is typed. */
	earlier?: readonly ShotCommand[];
}

/** A command and its output, as far as they have got. */
export interface SceneCommand extends Pick<ShotCommand, 'machine' | 'text'> {
	lines: readonly string[];
}

export interface Hold {
	/** How long the film waits before it goes on by itself, in real ms. It doesn't count towards the film's length. */
	ms: number;
	/** The buttons that end the wait. */
	choices: readonly string[];
}

/** Everything that's on the screen at one position of a film. */
export interface Scene extends Pick<Shot, 'diagram' | 'caption'> {
	machines: Film['machines'];
	show: readonly Showable[];
	/** It's mutated as the film goes on, so draw it before you ask for the next scene. */
	cluster: ClusterView;
	/** The virtual time, in ms. */
	now: number;
	/** Virtual seconds per real second, or 0 while the picture stands still. */
	speed: number;
	still: StillOf<ClusterView> | undefined;
	beat?: Beat | undefined;
	/** How far the travellers of the beat or the still have got, from 0 to 1. */
	share: number;
	/** `typed` is the number of the text's characters that are visible, and `above` has the shot's earlier commands. */
	command: (SceneCommand & { typed: number; above?: readonly SceneCommand[] }) | undefined;
	skipped: string | undefined;
	leadLength?: number | undefined;
	/** What's still hidden: the whole caption, for which the chapter's title stands in, or only its result. */
	pending?: { what: 'caption' | 'result'; title: string } | undefined;
	/** True while a question is open, whose answer the diagram mustn't explain. */
	isAsked: boolean;
	/** What the diagram draws large. */
	subject?: Subject | undefined;
}
