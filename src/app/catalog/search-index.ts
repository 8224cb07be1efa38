/** The searchable content in one language. Generated at build time by site/search-index.ts. */
export interface SearchIndex {
	/** The lessons and essays. Only essays have a `page`. */
	lessons: { id: string; page?: string; title: string; summary: string; steps: SearchStep[] }[];
	terms: SearchTerm[];
}

export interface SearchStep {
	id: string;
	title: string;
	/** One paragraph or command per line. Commands start with `$ `. */
	text: string;
}

export interface SearchTerm {
	id: string;
	name: string;
	/** The term in the other language. */
	other: string;
	text: string;
	/** The steps that link to this term, as `lesson/step`, in course order. */
	steps: string[];
}
