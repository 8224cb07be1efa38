import type { Session } from '../../simulation/session/session.svelte.ts';

/** What the menu of a mark in a diagram is given. */
export interface MenuProps {
	session: Session;
	/** '' for a mark that belongs to none. */
	machine: string;
	/** That of a machine, a link between two managers, a task, a volume, or failed requests. */
	mark: Element;
	/** It offers faults. */
	canBreak: boolean;
	/** @param isBack the focus goes back to the mark */
	onclose: (isBack: boolean) => void;
}
