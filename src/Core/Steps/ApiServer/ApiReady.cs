using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>Checks whether a master's own API server is ready, at the master's own address.</summary>
internal static class ApiReady
{
    public static readonly ReadCommand Check = new("api-ready");

    // A physical server needs minutes to boot.
    private static readonly Wait ForMaster = new(
        HostStepMessages.HealthyMaster,
        TimeSpan.FromMinutes(5),
        HostStepMessages.NoMasterIsHealthy
    );

    /// <summary>The wait for the target's own API server. Long enough for a reboot during the step.</summary>
    public static Wait ForOwn { get; } =
        new(HostStepMessages.OwnApiServer, TimeSpan.FromMinutes(4), HostStepMessages.OwnApiServerStartsSlowly);

    /// <summary>
    /// The check, for plans. An API server can forbid anonymous requests, or allow them only other paths. It is then asked with a
    /// certificate that every master has.
    /// </summary>
    public static PlannedCommand Plan(ClusterSpec spec) =>
        Check.Plan(HostStepMessages.CheckApiServer, ShellScript.Text("api-ready", ("PORT", spec.ApiServerPort)), minutes: 0.25);

    /// <summary>Waits until the target's own API server has been ready for some time without an interruption.</summary>
    public static Task UntilApiStaysReadyAsync(this StepContext context, TimeSpan time)
    {
        long? since = null;
        return context.UntilAsync(ForOwn, async () =>
        {
            var result = await context.TryReadAsync(Check);
            since = result.Succeeded ? since ?? context.Time.GetTimestamp() : null;
            return since is null ? result.LastLine
                : context.Time.GetElapsedTime(since.Value) < time ? HostStepMessages.ApiServerMustStayReady
                : null;
        });
    }

    /// <summary>
    /// Finds a master whose own API server is ready. All masters are equal, but the target serves only if no other one has joined. The plan
    /// must contain <see cref="Plan"/>.
    /// </summary>
    /// <exception cref="CommandFailedException">No master was ready within five minutes.</exception>
    public static async Task<ClusterMember> HealthyControlPlaneAsync(this StepContext context)
    {
        // A master that has yet to join can wait for its package for hours.
        var others = context.Masters.Where(m => m.HostId != context.Target.HostId && !context.HasYetToJoin(m)).ToList();
        var masters = others.Count > 0 ? others : [.. context.Masters];
        ClusterMember? ready = null;
        await context.UntilAsync(ForMaster, async () =>
        {
            var reasons = new List<Message>();
            foreach (var master in masters)
            {
                try
                {
                    var result = await context.TryReadAsync(Check, master);
                    if (result.Succeeded)
                    {
                        ready = master;
                        return null;
                    }

                    reasons.Add($"{master.NodeName}: {result.LastLine}");
                }
                catch (HostException e)
                {
                    reasons.Add(e.Reason);
                }
            }

            return Message.Join("; ", reasons);
        });
        return ready!;
    }
}
