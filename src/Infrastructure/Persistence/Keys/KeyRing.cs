using System.Xml.Linq;
using ClusterPanel.Infrastructure.Secrets;
using Microsoft.AspNetCore.DataProtection.EntityFrameworkCore;
using Microsoft.AspNetCore.DataProtection.Repositories;
using Microsoft.EntityFrameworkCore;

namespace ClusterPanel.Infrastructure.Persistence;

/// <summary>
/// The key ring in the database. All its keys are encrypted with the current master key, even if one process adds a key while another
/// changes the master key. Data Protection's own repository does not ensure this.
/// </summary>
internal sealed class KeyRing(IDbContextFactory<AppDbContext> factory, KnownMasterKeys keys) : IXmlRepository
{
    public IReadOnlyCollection<XElement> GetAllElements()
    {
        using var db = factory.CreateDbContext();
        return [.. db.DataProtectionKeys.AsNoTracking().Where(k => k.Xml != null).AsEnumerable().Select(k => XElement.Parse(k.Xml!))];
    }

    public void StoreElement(XElement element, string friendlyName)
    {
        using var outer = factory.CreateDbContext();
        outer
            .Database.CreateExecutionStrategy()
            .Execute(() =>
            {
                using var db = factory.CreateDbContext();
                using var transaction = db.Database.BeginTransaction();
                var current = keys.WhichOpens(MasterKeyCanary.Box(MasterKeyCanary.Lock(db).Value), MasterKeyCanary.Purpose);

                // The transaction may run again after a commit whose response was lost. A duplicate key would make the key ring unreadable.
                if (!db.DataProtectionKeys.Any(k => k.FriendlyName == friendlyName))
                {
                    db.DataProtectionKeys.Add(new DataProtectionKey { FriendlyName = friendlyName, Xml = Wrapped(element, current) });
                    db.SaveChanges();
                }

                transaction.Commit();
            });
    }

    /// <summary>Returns a copy in which all encrypted parts are encrypted with this master key.</summary>
    /// <exception cref="System.Security.Cryptography.CryptographicException">A part is damaged, or its master key is unknown.</exception>
    public string Wrapped(XElement element, MasterKey with)
    {
        var copy = new XElement(element);
        foreach (var part in copy.Descendants(MasterKeyXmlEncryptor.Element))
        {
            var encrypted = Convert.FromBase64String(part.Value);
            if (!with.Opens(encrypted, MasterKeyXmlEncryptor.Purpose))
            {
                var plain = keys.WhichOpens(encrypted, MasterKeyXmlEncryptor.Purpose).Open(encrypted, MasterKeyXmlEncryptor.Purpose);
                part.Value = Convert.ToBase64String(with.Seal(plain, MasterKeyXmlEncryptor.Purpose));
            }
        }

        return copy.ToString(SaveOptions.DisableFormatting);
    }
}
