import type { ValueControl, Figure, Script, Setting } from './figure.ts';

type Controlled = Pick<Figure, 'controls'>;

export const valueControls = ({ controls }: Controlled): ValueControl[] =>
	controls.filter((one) => one.kind !== 'button');

export const startSetting = (figure: Controlled): Setting =>
	Object.fromEntries(valueControls(figure).map(({ name, start }) => [name, start]));

/** Returns every combination of switch and slider positions. The last control varies fastest. */
export const allSettings = (figure: Controlled): Setting[] =>
	valueControls(figure).reduce<Setting[]>(
		(settings, { name, positions }) => settings.flatMap((one) => positions.map((_, at) => ({ ...one, [name]: at }))),
		[{}]
	);

export const scriptOf = (figure: Figure, setting: Setting): Script =>
	figure.scripts[valueControls(figure).reduce((at, { name, positions }) => at * positions.length + setting[name]!, 0)]!;

export interface Piece {
	text: string;
	/** The name of the control that supplied this text, if any. */
	control?: string;
}

/**
 * Splits a text into pieces and substitutes each `{{control}}`. Other double braces, such as Go templates, are left
 * unchanged.
 */
export function piecesOf(text: string, figure: Controlled, setting: Setting): Piece[] {
	const pieces: Piece[] = [];
	const parts = text.split(/(\{\{ *\w+ *\}\})/);
	for (const [i, part] of parts.entries()) {
		const dial = i % 2 === 1 ? valueControls(figure).find(({ name }) => name === part.slice(2, -2).trim()) : undefined;
		const value = dial?.positions[setting[dial.name]!]!.text ?? part;
		const last = pieces.at(-1);
		if (value) pieces.push({ text: value, ...(dial && { control: dial.name }) });
		// If the control's text is empty, also remove the space before it.
		else if (dial && last && /^(\s|$)/.test(parts[i + 1]!)) last.text = last.text.replace(/ $/, '');
	}
	return pieces;
}

export const fillControls = (text: string, figure: Controlled, setting: Setting): string =>
	piecesOf(text, figure, setting)
		.map((piece) => piece.text)
		.join('');

/**
 * Returns the lines of a figure's script to display, with control values substituted. Waits and comments are omitted.
 */
export function shownLines(text: string, figure: Controlled, setting: Setting): Piece[][] {
	const lines: Piece[][] = [[]];
	for (const piece of piecesOf(text, figure, setting)) {
		for (const [i, part] of piece.text.split('\n').entries()) {
			if (i > 0) lines.push([]);
			if (part) lines.at(-1)!.push({ ...piece, text: part });
		}
	}
	return lines.filter(
		(line) => !/^(# (?!fault |reboot|change |create )|\s*$)/.test(line.map((piece) => piece.text).join(''))
	);
}
