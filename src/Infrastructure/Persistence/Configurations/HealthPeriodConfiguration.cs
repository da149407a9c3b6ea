using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Monitoring;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace ClusterPanel.Infrastructure.Persistence.Configurations;

internal sealed class HealthPeriodConfiguration : IEntityTypeConfiguration<HealthPeriod>
{
    public void Configure(EntityTypeBuilder<HealthPeriod> builder)
    {
        builder
            .Property(p => p.Findings)
            .HasConversion<JsonColumn<IReadOnlyList<HealthFinding>>, JsonColumnComparer<IReadOnlyList<HealthFinding>>>();

        // ConfirmedAt has no index, because it changes every few seconds.
        builder.HasIndex(p => p.ClusterId);
        builder.HasIndex(p => p.ClusterId, "IX_HealthPeriods_OneLatestPerCluster").IsUnique().HasFilter("\"IsLatest\"");
        builder.HasOne<Cluster>().WithMany().HasForeignKey(p => p.ClusterId).OnDelete(DeleteBehavior.Cascade);
    }
}
