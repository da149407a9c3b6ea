using System.Text;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Brings copies of the cluster's CAs up to date. A host prints each copy in base64, and gets back pairs of the old and the new text. So it
/// needs no parser for certificates, and sends no key.
/// </summary>
internal static class AuthorityCopies
{
    public static readonly ReadCommand Read = new("copies");
    public static readonly ChangeCommand Replace = new("replace");

    private const string Pki = "/etc/kubernetes/pki";

    private static readonly ReadCommand ReadAuthorities = new("authorities");

    /// <summary>The commands for the copies in a node's files.</summary>
    public static PlannedCommand[] OnNode { get; } =
    [
        Read.Plan(AuthorityMessages.ReadCopies, ShellScript.Text("read-authority-copies")),
        Replace.Plan(AuthorityMessages.ReplaceCopies, ShellScript.Text("replace-authority-copies"), input: AuthorityMessages.Pairs),
    ];

    /// <summary>The command for <see cref="AuthoritiesOfAsync"/>.</summary>
    public static PlannedCommand PlanAuthorities { get; } =
        ReadAuthorities
            .Plan(AuthorityMessages.ReadCertificates, $"cat {Pki}/ca.crt {Pki}/front-proxy-ca.crt {Pki}/etcd/ca.crt")
            .OnAnyMaster();

    /// <summary>The certificates of a master's CAs, in PEM.</summary>
    public static async Task<string> AuthoritiesOfAsync(StepContext context, ClusterMember master) =>
        (await context.FetchAsync(ReadAuthorities, master)).Output;

    /// <summary>Replaces the target's older copies of these CAs, and verifies that none is left.</summary>
    public static async Task UpdateAsync(StepContext context, string authorities)
    {
        var pairs = await OutdatedAsync(context, Read, authorities);
        if (pairs.Length == 0)
        {
            await context.SayAsync(AuthorityMessages.CopiesAreCurrent);
            return;
        }

        await context.ChangeAsync(Replace, input: Encoding.ASCII.GetBytes(pairs));
        if (await OutdatedAsync(context, Read, authorities) != "")
        {
            throw context.Failure(AuthorityMessages.ReplaceCopies, AuthorityMessages.OldCopyStays);
        }
    }

    /// <summary>A line with the old and the new text for each outdated copy that a command prints.</summary>
    public static async Task<string> OutdatedAsync(StepContext context, ReadCommand read, string authorities)
    {
        var copies = (await context.FetchAsync(read)).Output;
        return HostAnswer.Read(context.Target.HostName, AuthorityMessages.Copies, () => Pairs(copies, authorities));
    }

    internal static string Pairs(string copies, string authorities)
    {
        var pairs = new StringBuilder();
        foreach (var copy in copies.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries).Distinct())
        {
            // Latin-1 keeps every byte of the comments in such a file.
            var old = Encoding.Latin1.GetString(Convert.FromBase64String(copy));
            var updated = AuthorityExtension.Update(old, authorities);
            if (updated != old)
            {
                pairs.Append(copy).Append(' ').Append(Convert.ToBase64String(Encoding.Latin1.GetBytes(updated))).Append('\n');
            }
        }

        return pairs.ToString();
    }
}
