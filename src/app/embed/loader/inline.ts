import { escapeText } from '../../../core/formats/html.ts';

/**
 * The script loaded for `isolation="inline"`. It loads the lab through `srcdoc`, so that the frame has the host page's
 * origin.
 */
const script = document.currentScript as HTMLScriptElement & InlineScript;
const site = new URL('.', script.src).href;

export interface InlineScript {
	/** Fetches the page at `address` and sets it as the frame's `srcdoc`. */
	fill?(frame: HTMLIFrameElement, address: string): Promise<void>;
}

script.fill = async (frame, address) => {
	const response = await fetch(address).catch(() => undefined);
	if (!response?.ok) {
		console.error(
			`swarm-lab: isolation="inline" needs the header "Access-Control-Allow-Origin: *" for the files in ${site}, and a policy that allows connections to them. Without them, the lab is a frame.`
		);
		frame.src = address;
		return;
	}
	const page = await response.text();
	// A srcdoc frame inherits the host page's CSP, so replace the inline script with a file, and add the nonce.
	frame.srcdoc = page
		.replace('<html', () => `<html data-address="${escapeText(address)}"`)
		.replace(
			/(<script>|<base )[^]*?<\/script>/,
			() => `<base href="${site}" /><script src="${site}embed-frame.js"></script>`
		)
		// A nonce doesn't apply to style attributes, so rename them. figure/first-paint.ts applies them by script.
		.replace(/(<\w[^<>]* )style="/g, '$1data-style="')
		.replace(/<(script|link|style)\b/g, (tag) => `${tag} nonce="${escapeText(script.nonce)}"`);
};
