using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Upgrades;

/// <summary>What a gate of an upgrade has found, on a host or in the cluster.</summary>
/// <param name="Gate">The gate.</param>
/// <param name="Measured">The measured value.</param>
internal sealed record GateFinding(Gate Gate, Message Measured)
{
    /// <summary>False if the gate is only checked later, or does not apply. <see cref="Measured"/> says which.</summary>
    public bool IsChecked { get; init; } = true;

    /// <summary>The limit for the measured value, or null if there is none.</summary>
    public Message? Limit { get; init; }

    /// <summary>What to do about it. Null if the gate is open.</summary>
    public Message? Fix { get; init; }

    /// <summary>True if the upgrade cannot start. False if it can, although there may be a <see cref="Fix"/>.</summary>
    public bool Blocks { get; init; }

    /// <summary>What is affected, by name. Can be empty.</summary>
    public IReadOnlyList<string> Items { get; init; } = [];

    /// <summary>The finding without secrets. Hosts control its texts.</summary>
    public GateFinding Clean(Redactor redactor) =>
        this with
        {
            Measured = redactor.Clean(Measured),
            Fix = Fix is null ? null : redactor.Clean(Fix),
            Items = [.. Items.Select(redactor.Clean)],
        };
}
