import type { IncidentTexts } from '../../../../languages/en/incident.ts';
import { INCIDENT_TEXTS } from '../../catalog/incidents.ts';
import type { Settings } from '../../../page/settings/settings.svelte.ts';

/** Returns the UI texts for incidents. They are always loaded before an incident opens or changes language. */
export const incidentTexts = ({ language }: Settings): IncidentTexts => INCIDENT_TEXTS[language].loaded!.incident;
