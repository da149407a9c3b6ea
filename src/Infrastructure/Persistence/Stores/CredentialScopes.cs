using ClusterPanel.Core.Hosts;
using Microsoft.EntityFrameworkCore;

namespace ClusterPanel.Infrastructure.Persistence;

/// <summary>Sets the scope of credentials from versions without scopes, according to the hosts that use them.</summary>
internal static class CredentialScopes
{
    public static async Task FillAsync(AppDbContext db, CancellationToken cancellationToken)
    {
        foreach (
            var credential in await db
                .Credentials.Where(c => c.Scope == null && db.Hosts.Any(h => h.CredentialId == c.Id))
                .ToListAsync(cancellationToken)
        )
        {
            var hosts = await db
                .Hosts.AsNoTracking()
                .Where(h => h.CredentialId == credential.Id)
                .OrderBy(h => h.Name)
                .Select(h => new { h.Address, h.Port })
                .ToListAsync(cancellationToken);
            credential.Scope = CredentialScope.None.With(hosts.Select(h => (h.Address, h.Port)));
        }

        await db.SaveChangesAsync(cancellationToken);
    }
}
