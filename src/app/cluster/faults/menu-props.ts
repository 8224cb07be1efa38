import type { Session } from '../../simulation/session/session.svelte.ts';

/** Props of the context menu of a diagram element. */
export interface MenuProps {
	session: Session;
	/** Name of the machine that the element belongs to, or '' if there's none. */
	machine: string;
	/** The diagram element that opened the menu: a machine, link, task, volume or failed request. */
	mark: Element;
	/** True if the menu offers to inject faults. */
	canBreak: boolean;
	/** Called to close the menu. If `restoreFocus` is true, the focus returns to the element that opened it. */
	onclose: (restoreFocus: boolean) => void;
}
