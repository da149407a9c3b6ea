namespace ClusterPanel.EndToEnd.Tests.Fixtures;

/// <summary>The load balancer's program on a worker. Earlier versions had a script instead.</summary>
internal static class BalancerProgram
{
    /// <summary>Succeeds if the load balancer, of whatever version, has found a master.</summary>
    public const string HasAMaster = "grep -q 'in 200' /run/clusterpanel-apilb/state";

    /// <summary>Succeeds if the program runs and has found a master.</summary>
    public const string Runs = $"""
        [ "$(readlink "/proc/$(systemctl show -p MainPID --value clusterpanel-apilb)/exe")" = /usr/local/lib/clusterpanel/apilb-program ] &&
          {HasAMaster}
        """;

    /// <summary>Makes a worker like one of a version without the program.</summary>
    public const string ReturnToTheScript = """
        rm /usr/local/lib/clusterpanel/apilb-program /usr/local/lib/clusterpanel/apilb-rules
        sed -i -e '/^StartLimitInterval=/d' -e 's|^ExecStart=.*|ExecStart=/bin/sh /usr/local/lib/clusterpanel/apilb|' \
          /etc/systemd/system/clusterpanel-apilb.service
        systemctl daemon-reload
        systemctl restart clusterpanel-apilb
        """;

    /// <summary>False if the tests were built without it, because build/balancer had not run.</summary>
    public static bool Exists => File.Exists(Path.Combine(AppContext.BaseDirectory, "balancer", "apilb-x86_64.gz"));
}
