// Logs in with the libraries of Google and Microsoft. It runs in a process of its own, whose environment leads to the imitations.
import { ConfidentialClientApplication } from '@azure/msal-node';
import { IdentityPoolClient } from 'google-auth-library';
import { CLIENT, GOOGLE_ACCOUNT, ISSUER, TENANT } from './clouds.ts';

const { GOOGLE_TOKEN = '', AZURE_TOKEN = '' } = process.env;

await new IdentityPoolClient({
  audience: `identitynamespace:acme.svc.id.goog:${ISSUER}`,
  subject_token_type: 'urn:ietf:params:oauth:token-type:jwt',
  subject_token_supplier: { getSubjectToken: () => Promise.resolve(GOOGLE_TOKEN) },
  service_account_impersonation_url: `https://iamcredentials.googleapis.com/v1/projects/-/serviceAccounts/${GOOGLE_ACCOUNT}:generateAccessToken`,
}).getAccessToken();

await new ConfidentialClientApplication({
  auth: {
    clientId: CLIENT,
    authority: `https://login.microsoftonline.com/${TENANT}`,
    clientAssertion: AZURE_TOKEN,
  },
}).acquireTokenByClientCredential({ scopes: ['https://containerregistry.azure.net/.default'] });
