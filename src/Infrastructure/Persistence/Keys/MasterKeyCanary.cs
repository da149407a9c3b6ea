using System.Text;
using ClusterPanel.Infrastructure.Persistence.Rows;
using ClusterPanel.Infrastructure.Secrets;
using Microsoft.EntityFrameworkCore;

namespace ClusterPanel.Infrastructure.Persistence;

/// <summary>
/// A known text in the database, encrypted with the master key. It determines which master key is current, whatever the key files
/// contain. A transaction that changes it, or adds a key to the key ring, locks its row. So no key stays encrypted with an old master key.
/// </summary>
internal static class MasterKeyCanary
{
    public const string Setting = "canary-master-key";
    public const string Purpose = "ClusterPanel.Canary.v1";
    private const string Text = "canary";

    public static string Seal(MasterKey key) => Convert.ToBase64String(key.Seal(Encoding.UTF8.GetBytes(Text), Purpose));

    /// <summary>True if this is the database's master key.</summary>
    public static bool IsSealedWith(string stored, MasterKey key) => key.Opens(Box(stored), Purpose);

    /// <summary>The encrypted bytes; empty if the text is damaged.</summary>
    public static byte[] Box(string stored)
    {
        var encrypted = new byte[stored.Length];
        return Convert.TryFromBase64String(stored, encrypted, out var length) ? encrypted[..length] : [];
    }

    /// <summary>Reads the row, and locks it until the transaction ends.</summary>
    public static SettingRow Lock(AppDbContext db)
    {
        // An update without a change locks the row in both databases. The read after it returns the latest committed value.
        db.Settings.Where(s => s.Key == Setting).ExecuteUpdate(set => set.SetProperty(s => s.Value, s => s.Value));
        return db.Settings.Single(s => s.Key == Setting);
    }
}
