import { untrack } from 'svelte';
import { machineOwner, serviceOwner } from './controls.ts';
import type { Preview } from './play.ts';

/** How long the command that a press has typed stays in view, in real ms. */
const RAN_MS = 2500;

/** Follows what the pointer, the finger or the keyboard is on, which decides the controls and the command that are shown. */
export class Pointed {
	/** The machine or service whose controls are revealed. It stays while the pointer crosses the background to reach them. */
	owner = $state('');
	/** The key of the control whose command is shown. */
	control = $state('');
	/** True if the last press was a finger's first on its control. That only shows the command, because fingers can't hover. */
	isFirstTouch = $state(false);
	/** What the control has just typed. It's shown in place of what another press would type. */
	ran = $state.raw<Preview>();
	private timer: ReturnType<typeof setTimeout> | undefined;

	/** Svelte attachment for the element that contains the drawing. */
	readonly watch = (root: HTMLElement): (() => void) => {
		const stop = new AbortController();
		const { signal } = stop;
		const isByKey = ({ target }: Event): boolean => (target as Element).matches(':focus-visible');
		root.addEventListener('pointermove', (event) => event.pointerType === 'touch' || this.moveTo(event.target), {
			signal
		});
		root.addEventListener('pointerleave', (event) => event.pointerType === 'touch' || this.leave(), { signal });
		root.addEventListener('focusin', (event) => isByKey(event) && this.moveTo(event.target), { signal });
		root.addEventListener(
			'focusout',
			(event) => root.contains(event.relatedTarget as Node) || root.matches(':hover') || this.leave(),
			{ signal }
		);
		const press = (event: PointerEvent): void => {
			const before = this.control;
			// In a shadow tree, only the path has the real target.
			if (event.composedPath().includes(root)) this.moveTo(event.composedPath()[0]!);
			else this.leave();
			this.isFirstTouch = event.pointerType === 'touch' && this.control !== before;
		};
		document.addEventListener('pointerdown', press, { signal, capture: true });
		return () => {
			stop.abort();
			clearTimeout(this.timer);
		};
	};

	/** Shows what a control has typed, and then uncovers the result. */
	report(control: string, ran: Preview | undefined): void {
		this.show(control);
		this.ran = ran;
		clearTimeout(this.timer);
		this.timer = setTimeout(() => this.show(''), ran ? RAN_MS : 0);
	}

	private moveTo(target: EventTarget | null): void {
		const mark = (target as Element).closest<SVGElement>('[data-control], [data-machine], [data-service]');
		const { control = '', machine, service, owner } = mark?.dataset ?? {};
		this.show(control);
		this.owner = machine ? machineOwner(machine) : service ? serviceOwner(service) : (owner ?? this.owner);
	}

	private leave(): void {
		// Removing a focused mark fires `focusout` in the middle of a render, which may not change state.
		untrack(() => {
			this.show('');
			this.owner = '';
		});
	}

	private show(control: string): void {
		this.isFirstTouch = false;
		if (control === this.control) return;
		clearTimeout(this.timer);
		this.control = control;
		this.ran = undefined;
	}
}
