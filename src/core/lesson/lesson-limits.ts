/** Size limits for lessons. They're documented for authors in docs/reference/limits.md. */
export const LESSON_LIMITS = {
	/** Maximum number of characters that the aliases in a YAML document may expand to. */
	aliases: 1_000_000,
	/** Maximum nesting depth of YAML lists and maps. */
	yamlNesting: 100,
	/** Maximum length of an expression, in characters. */
	expression: 10_000,
	expressionNesting: 250,
	/** Maximum number of items and characters that one evaluation may process. */
	expressionSteps: 5_000_000,
	/** Maximum length of a text or expression in advice.yaml, after substituting placeholders. */
	advice: 2000,
	/** Maximum length of a step's caption, in characters. */
	caption: 200,
	commandLines: 1000,
	commandCharacters: 100_000,
	/** Maximum number of initial files across all machines. They're embedded in every recording and share link. */
	files: 100,
	fileCharacters: 200_000,
	/** Maximum number of lines in a file excerpt or diff. */
	changeLines: 300,
	figureControls: 3,
	/** Maximum number of combinations of a figure's switches and sliders. `lesson test` plays them all. */
	figureSettings: 64,
	/** Maximum length of a figure's `setup`, `play` or button script, after substituting controls. */
	figureCharacters: 20_000,
	/** Maximum total wait in each of a figure's scripts, in virtual minutes. */
	figureMinutes: 60
} as const;

/** Returns a sentence that states a limit, for use in error messages. */
export const describeLimit = (limit: keyof typeof LESSON_LIMITS, unit: string): string =>
	`Swarmlab's limit is ${String(LESSON_LIMITS[limit]).replace(/\B(?=(\d{3}){1,9}$)/g, ',')} ${unit}.`;
