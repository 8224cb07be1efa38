/** Aliases that other Markdown tools use for `console` code fences. */
const SESSION_NAMES: readonly string[] = 'shell-session shellsession sh-session bash-session session terminal'.split(
	' '
);

export const SCRIPT_NAMES: readonly string[] = 'sh bash shell zsh shell-script shellscript'.split(' ');

/**
 * Languages whose code fences are shown as sample text. Unknown names are errors, so that typos such as `chek` are
 * caught.
 */
const SAMPLE_NAMES: readonly string[] =
	`apache bat c caddyfile cfg cmd conf cpp cs csharp css csv docker dockerfile dotenv env go golang haproxy hcl html http ini
	java javascript js json5 jsonc jsx log makefile markdown md mermaid nginx none output perl php plain plaintext powershell
	properties ps1 py python rb ruby rust sql systemd terraform toml ts tsx txt typescript xml yml`.split(/\s+/);

/** Normalizes a code fence's language name, resolving aliases. */
export function normalizeFenceName(written: string): string {
	const name = written.toLowerCase();
	if (SESSION_NAMES.includes(name)) return 'console';
	return name === '' || SCRIPT_NAMES.includes(name) || SAMPLE_NAMES.includes(name) ? 'text' : name;
}
