import { screenText } from '../../../core/lesson/export/screen-text.ts';
import type { Language } from '../../../core/locale/languages.ts';
import type { CommandView } from '../../../core/view/cluster.ts';
import { withTranslatedNotes } from '../../xterm/translated-notes.ts';
import type { Outputs } from './outputs.ts';

/** What a command has printed so far, for showing or speaking outside its terminal. */
export interface CommandResult {
	/** Unwrapped lines without colours or progress bars. Lines that were redrawn have their latest text. */
	lines: string[];
	/** The exit code, or undefined while the command is running. */
	code: number | undefined;
	/** True if the command has redrawn lines, as progress displays do. */
	isRedrawn: boolean;
	/** True while a program such as nano or watch fills the terminal. `lines` then has its screen. */
	isFullScreen: boolean;
}

const ALTERNATE_SCREEN = '\x1b[?1049h';
const CLOSED_SCREEN = /\x1b\[\?1049h[^]*?\x1b\[\?1049l/g;
/** Matches the progress bars of Docker, wget and Compose. */
const BAR = / ?\[(?:=*> *|[⠀-⣿]+)\]/g;

/** Returns a command's result, or undefined if its output is unknown. Reactive readers follow new output. */
export function resultOf(
	outputs: Pick<Outputs, 'of'>,
	command: Pick<CommandView, 'machine' | 'id' | 'code'>,
	language: Language
): CommandResult | undefined {
	const raw = outputs.of(command);
	if (raw === undefined) return undefined;
	const [normal = '', alternate] = raw.replace(CLOSED_SCREEN, '').split(ALTERNATE_SCREEN);
	const text = screenText(withTranslatedNotes(alternate ?? normal, language));
	return {
		lines: text === '' ? [] : text.split('\n').map((line) => line.replace(BAR, '').trimEnd()),
		code: command.code,
		isRedrawn: /\x1b\[\d+A/.test(normal),
		isFullScreen: alternate !== undefined && command.code === undefined
	};
}
