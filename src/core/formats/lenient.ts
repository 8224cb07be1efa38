// Decoders for text that users control, and that may be malformed.

/** Parses JSON. Returns undefined if the text isn't JSON. */
export function parseJson(text: string): unknown {
	try {
		return JSON.parse(text);
	} catch (error) {
		if (!(error instanceof SyntaxError)) throw error;
		return undefined;
	}
}

/** Decodes percent-encoding. Returns undefined if a sequence is invalid. */
export function percentDecode(text: string): string | undefined {
	try {
		return decodeURIComponent(text);
	} catch (error) {
		if (!(error instanceof URIError)) throw error;
		return undefined;
	}
}
