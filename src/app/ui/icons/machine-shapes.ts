// The shapes of machines: a hexagon for a manager, and a server for a worker.
import type { MachineMark } from '../../../core/view/machine-mark.ts';
import { hexagon } from './hexagon.ts';

/** The radius of a machine in a 16 × 16 icon. */
export const ICON_RADIUS = 7;

/** Returns the SVG path of a machine's outline, centred on the origin. */
export function machineOutline(shape: MachineMark['shape'], r: number): string {
	if (shape === 'manager') return `M${hexagon(r)}z`;
	const edge = r - 1;
	const side = 2 * edge - 4;
	return `M${2 - edge} ${-edge}h${side}q2 0 2 2v${side}q0 2-2 2h${-side}q-2 0-2-2v${-side}q0-2 2-2z`;
}

/** Returns the SVG paths that make a worker's outline a server. The lights are dots, and need round line caps. */
export function serverDetails(r: number): { bays: string; lights: string } {
	const [edge, light] = [r - 1, (r - 1) / 2];
	return { bays: `M${-edge} 0h${2 * edge}`, lights: `M${-light} ${-light}h0M${-light} ${light}h0` };
}

/** Returns a running machine as one SVG path, centred on the origin. */
export function machinePath(shape: MachineMark['shape'], r: number): string {
	const { bays, lights } = serverDetails(r);
	return machineOutline(shape, r) + (shape === 'worker' ? bays + lights : '');
}

// The same shapes at `ICON_RADIUS`, centred on (8, 8). They're written out, because embed.js has no room for the functions.
export const MANAGER_ICON = 'M8 1l6 3.5v7L8 15l-6-3.5v-7z';
export const WORKER_ICON = 'M4 2h8q2 0 2 2v8q0 2-2 2H4q-2 0-2-2V4q0-2 2-2zM2 8h12M5 5h0M5 11h0';
