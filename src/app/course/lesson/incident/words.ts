import type { IncidentTexts } from '../../../../languages/en/incident.ts';
import { INCIDENT_WORDS } from '../../catalog/incidents.ts';
import type { Settings } from '../../../page/settings/settings.svelte.ts';

/** Returns the UI texts for incidents. They are always loaded before an incident opens or changes language. */
export const wordsIn = ({ language }: Settings): IncidentTexts => INCIDENT_WORDS[language].loaded!.incident;
