using System.Security.Cryptography;
using ClusterPanel.Core;
using ClusterPanel.Core.Access;

namespace ClusterPanel.Infrastructure.Identity;

/// <summary>Gives an account a new password, for whoever can open the panel's database on its server.</summary>
public sealed class LostPassword(IAccountStore accounts)
{
    /// <summary>Also disables the account's two-factor authentication, and ends its sessions and tokens.</summary>
    /// <returns>The new password. It is not an argument, because other users can see a command line.</returns>
    /// <exception cref="StartRefusedException">There is no such account, or it has no password.</exception>
    public async Task<string> ResetAsync(string name, Actor actor, CancellationToken cancellationToken)
    {
        var all = await accounts.ListAsync(cancellationToken);
        var account = all.FirstOrDefault(a => a.Name.Equals(name, StringComparison.OrdinalIgnoreCase))
            ?? throw new StartRefusedException(
                all.Count == 0
                    ? "There is no account yet. To create the first, run: clusterpanel setup-code"
                    : $"There is no account {InputText.Shown(name)}. The administrators are: "
                        + string.Join(", ", all.Where(a => a.Role == Role.Administrator).Select(a => a.Name))
            );
        var password = RandomNumberGenerator.GetHexString(32, lowercase: true);
        try
        {
            var entry = actor.Did("account.password", $"account {account.Name}", null, "reset on the panel's server");
            await accounts.SetPasswordAsync(account.Id, password, revokeTokens: true, entry, cancellationToken);
            return password;
        }
        catch (ConflictException e)
        {
            throw new StartRefusedException(e.Reason.English, e);
        }
    }
}
