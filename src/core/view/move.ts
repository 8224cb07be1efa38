/** Something that a control in the picture does. */
export type Move =
	| { kind: 'request'; machine: string; port: number }
	| { kind: 'scale'; service: string; from: number; to: number }
	| { kind: 'power'; machine: string; turnsOn: boolean }
	/** Separates `machines` from all others. */
	| { kind: 'split'; machines: readonly string[] }
	| { kind: 'heal' }
	/** With 0 a second, the visitors stop. */
	| { kind: 'visitors'; port: number; perSecond: number };
