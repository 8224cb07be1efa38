/** The element's base styles, minified by hand. The colours match ui/styles/tokens.css. */
export const STYLES = [
	':host{display:block;height:520px}',
	':host([hidden]){display:none}',
	':host([post]){display:contents!important}',
	'.box{--panel:var(--swarm-panel,light-dark(#fff,#13191c));--ink:var(--swarm-ink,light-dark(#12181b,#e7edef));--line:light-dark(#7b888e,#6f7e85);',
	'position:relative;display:flex;flex-direction:column;box-sizing:border-box;height:100%;overflow:hidden;container-type:inline-size;border:1px solid var(--line);border-radius:var(--swarm-radius,8px);background:var(--panel);color:var(--ink);font:500 13px/1.5 var(--swarm-sans,system-ui,sans-serif);text-align:left;overflow-wrap:anywhere}',
	'.start{display:flex;flex:1;flex-direction:column;align-items:center;justify-content:center;gap:10px;padding:12px;text-align:center}',
	'.start b{font-size:18px}',
	'a{color:inherit}',
	'iframe{position:absolute;inset:0;width:100%;height:100%;border:0;opacity:0}',
	'.code iframe{position:static;height:520px}'
].join('');

/** Styles for previews. They're loaded with the preview data, because pages with only figures don't need them. */
export const PREVIEW_STYLES = /* @__PURE__ */ [
	'span{color:light-dark(#3f4c52,#b2bec3)}',
	'svg{flex:none}',
	'button{display:flex;align-items:center;gap:10px;min-height:44px;padding:0 22px;border:1px solid;border-radius:6px;background:var(--ink);color:var(--panel);font:inherit;font-size:15px;font-weight:600}',
	'.play{fill:currentColor}',
	'.run{display:flex;align-items:center;gap:14px;padding:8px}',
	'button:disabled{opacity:.6}',
	'button[hidden],.open .run{display:none}',
	'header{display:flex;align-items:center;gap:10px;padding:9px 14px}',
	'header b{flex:1}',
	'.diagram{overflow:auto;padding:14px 10px 20px;border:solid light-dark(#d5dcdd,#283237);border-width:1px 0;background:var(--swarm-paper,light-dark(#f2f5f5,#0c1113))}',
	'.picture{flex:0 1 290px;min-height:0;overflow:hidden;padding:8px 10px;background:none}',
	'.picture>svg{display:block;width:100%;height:100%;overflow:visible}',
	'.picture>svg+svg{display:none}',
	'@container(width<540px){.picture>svg{display:none}.picture>svg+svg{display:block}}',
	'.nodes{display:flex;flex-wrap:wrap;gap:6px;min-height:104px;margin-top:6px}',
	'.node{flex:72px;min-width:fit-content;padding:5px 8px;border:1px solid var(--line);border-radius:6px;background:var(--panel)}',
	'.nodes b{display:flex;align-items:center;gap:6px;font-family:ui-monospace,Menlo,Consolas,monospace}',
	'.apart{background:none;border-style:dashed}',
	'.glyph,.mark path{fill:none;stroke:var(--ink);stroke-width:1.6;stroke-linecap:round}',
	'.mark .full{fill:var(--ink)}',
	'.leader,.mark .leader{fill:var(--swarm-honey,light-dark(#e69f00,#efae2b))}'
].join('');

/** The CSS properties that the host page can override, such as `--swarm-paper`. */
export const OVERRIDES = ['paper', 'panel', 'ink', 'honey', 'sans', 'mono', 'radius'] as const;
