namespace ClusterPanel.Core.Compatibility;

/// <summary>
/// Load balancer scripts of earlier versions that still work, and print the same status. They are not configuration drift. The next repair
/// or change of masters replaces them.
/// </summary>
internal static class EarlierBalancerScripts
{
    /// <summary>SHA-256 of each script on workers, in hexadecimal.</summary>
    public static readonly string[] Hashes =
    [
        "899d84dade55585ec9f2c53a3baa3203c047bf02281a10821a71fb9eae65d7a9",
        "74814d21220ee51d6f4bf59e415f8185737a65c4328ac6dbbff4578ff7ecb40b",
    ];
}
